// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <QStringView>

#include <optional>

namespace lockscope {

/// What `NAME=VALUE` behind the `?` of an address says, whichever library's name it has.
enum class UriOption : quint8 {
    Database,
    Master, ///< the name that Sentinels know
    User,
    Password,
    SentinelUser,
    SentinelPassword,
    Node, ///< one more host:port
    Ssh,
    Kube,
    Scan,
    Follow, ///< false: the address is meant as it is
    CaFile,
    CertificateFile,
    KeyFile,
    ServerName,
    Insecure, ///< true: any certificate will do
    Verification, ///< `none`, `required`, `full`…: how the certificate is checked
    Tls,
    Masters, ///< of a sandbox
    Workload, ///< of a sandbox
    OfTheirs, ///< timeouts, pools and names of other clients: says nothing about the server
};

/// Case, `_` and `-` do not count. Nothing: no library's that is known here.
[[nodiscard]] std::optional<UriOption> uriOptionByName(QStringView name);
/// The names of the UriOption::OfTheirs options in a text with URIs, as they are spelled there, each once.
[[nodiscard]] QStringList ignoredUriOptions(const QString& text);

} // namespace lockscope
