// Calls one operation of the generated client for each line of input. See GeneratedProgram.java.
package main

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"reflect"
	"strings"
	"time"

	"stowage"
)

type call struct {
	Server, Secret, Operation string
	Fields                    json.RawMessage
}

func main() {
	for input := json.NewDecoder(os.Stdin); input.More(); {
		var next call
		must(input.Decode(&next))
		results := withFields(newRequest(next), next).MethodByName("Execute").Call(nil)
		must(json.NewEncoder(os.Stdout).Encode(outcome(results)))
	}
}

func newRequest(next call) reflect.Value {
	configuration := stowage.NewConfiguration()
	configuration.Servers = stowage.ServerConfigurations{{URL: next.Server}}
	client := stowage.NewAPIClient(configuration)
	credentials := context.WithValue(context.Background(), stowage.ContextAccessToken, next.Secret)
	for _, service := range []any{client.CommandsAPI, client.QueriesAPI, client.ServerAPI} {
		if operation := method(reflect.ValueOf(service), next.Operation); operation.IsValid() {
			return operation.Call([]reflect.Value{reflect.ValueOf(credentials)})[0]
		}
	}
	panic("no operation " + next.Operation)
}

// withFields sets the request's body, or else one parameter for each field.
func withFields(request reflect.Value, next call) reflect.Value {
	for _, name := range []string{next.Operation + "Request", "AnyRequest", "RequestBody", "Body"} {
		if setter := method(request, name); setter.IsValid() {
			return withKey(set(setter, next.Fields))
		}
	}
	var fields map[string]json.RawMessage
	must(json.Unmarshal(next.Fields, &fields))
	for name, value := range fields {
		request = set(method(request, name), value)
	}
	return request
}

func withKey(request reflect.Value) reflect.Value {
	if setter := method(request, "IdempotencyKey"); setter.IsValid() {
		return setter.Call([]reflect.Value{reflect.ValueOf(time.Now().String())})[0]
	}
	return request
}

func outcome(results []reflect.Value) map[string]any {
	body := results[0].Interface()
	if err, failed := results[2].Interface().(error); failed {
		failure, ok := err.(*stowage.GenericOpenAPIError)
		if !ok || failure.Model() == nil {
			return map[string]any{"error": err.Error()}
		}
		body = failure.Model()
	} else if download, ok := body.(*os.File); ok {
		body, err = download.Seek(0, io.SeekEnd)
		must(err)
	}
	return map[string]any{"status": results[1].Interface().(*http.Response).StatusCode, "body": body}
}

func method(receiver reflect.Value, name string) reflect.Value {
	return receiver.MethodByName(strings.ToUpper(name[:1]) + name[1:])
}

func set(setter reflect.Value, value json.RawMessage) reflect.Value {
	argument := reflect.New(setter.Type().In(0))
	must(json.Unmarshal(value, argument.Interface()))
	return setter.Call([]reflect.Value{argument.Elem()})[0]
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
