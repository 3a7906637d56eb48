#ifndef STOWAGE_TLS_HPP
#define STOWAGE_TLS_HPP

// TLS for storage daemons. Link the CMake target Stowage::tls.

#include <memory>
#include <string>

namespace stowage {

class ChunkConnector;

/// A client's credentials. The files are read again for each connection, so they can be replaced while the program runs.
struct TlsFiles {
    std::string caFile;           ///< PEM: the CAs that sign the servers' certificates. Empty: those that the system trusts.
    std::string certificateFile;  ///< PEM: this client's certificate. Empty: it has none.
    std::string keyFile;          ///< PEM: the certificate's private key, without a passphrase.
    std::string secretsFile;      ///< The role's shared secret, for a client without a certificate.
};

/// A directory that `stowage client issue` or `stowage init` wrote for a client.
struct ClientDirectory {
    /// The TLS listeners in the `client.connect` line of its stowage.conf, as "host:port,host:port". Empty if it names none.
    std::string server;

    /// Its ca.crt, client.crt and client.key. Without a certificate, its ca.crt and secrets.
    TlsFiles files;

    /// Throws std::runtime_error if the directory cannot be read, or holds no credentials.
    static ClientDirectory read(const std::string &directory);
};

/// Creates the value for ChunkClient::Context::connector. Chunks that have the same connector share one TLS connection, and may be
/// polled by different threads.
///
/// Throws std::invalid_argument if only one of certificate and key is given, and std::runtime_error if a file cannot be used.
std::shared_ptr<ChunkConnector> makeTlsConnector(TlsFiles files);

}  // namespace stowage

#endif
