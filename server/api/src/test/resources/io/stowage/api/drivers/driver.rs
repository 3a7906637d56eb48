//! Calls one operation of the generated client for each line of input. See GeneratedProgram.java.
use serde::{Deserialize, Serialize};
use serde_json::{json, Value};
use std::fmt::Debug;
use stowage::apis::{self, configuration::Configuration, Error};

fn main() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let mut configuration = Configuration::new();
    for line in std::io::stdin().lines() {
        let input: Value = serde_json::from_str(&line.unwrap()).unwrap();
        configuration.base_path = argument(&input, "server");
        configuration.bearer_access_token = argument(&input, "secret");
        let operation = argument::<&str>(&input, "operation").to_lowercase();
        println!("{}", runtime.block_on(call(&configuration, &operation, &input["fields"])));
    }
}

async fn call(configuration: &Configuration, operation: &str, fields: &Value) -> Value {
    include!("calls.rs")
}

/// Returns the value of a parameter: all fields for a request body, or else the field of that name.
fn argument<'a, T: Deserialize<'a>>(fields: &'a Value, name: &str) -> T {
    if name.ends_with("_request") || name.ends_with("body") {
        return T::deserialize(fields).expect(name);
    }
    if name == "idempotency_key" {
        let key: &'static Value = Box::leak(Box::new(json!(format!("{:?}", std::time::SystemTime::now()))));
        return T::deserialize(key).expect(name);
    }
    let field = fields.as_object().unwrap().iter().find(|(key, _)| key.to_lowercase() == name.replace('_', ""));
    T::deserialize(field.map_or(&Value::Null, |(_, value)| value)).expect(name)
}

async fn length<E>(download: Result<reqwest::Response, Error<E>>) -> Result<usize, Error<E>> {
    Ok(download?.bytes().await?.len())
}

fn outcome<T: Serialize, E: Serialize + Debug>(result: Result<T, Error<E>>) -> Value {
    match result {
        Ok(reply) => json!({"status": 200, "body": reply}),
        // The client falls back to UnknownValue if it cannot decode a failure.
        Err(Error::ResponseError(failure)) if !format!("{:?}", failure.entity).starts_with("Some(UnknownValue") => {
            json!({"status": failure.status.as_u16(), "body": failure.entity})
        }
        Err(error) => json!({"error": error.to_string()}),
    }
}
