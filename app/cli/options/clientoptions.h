// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "redis/connectionuri.h"

#include <QStringList>

#include <optional>
#include <span>

namespace lockscope::cli {

/// The connection options of redis-cli that refine an address. The address itself becomes a `--uri`.
struct ClientOptions {
    std::optional<int> database;
    std::optional<QString> user;
    std::optional<Secret> password;
    bool asksForPassword = false;
    bool warnsOfPassword = true;
    bool isTls = false;
    TlsOptions tls; ///< with absolute paths

    /// Whether applyTo() changes an address.
    [[nodiscard]] bool changesAddress() const { return database || user || isTls || tls != TlsOptions(); }
    /// Applies everything except the password. Errors: Usage.
    [[nodiscard]] Status applyTo(ConnectionSpec& spec) const;
};

/// A command line after the spellings of redis-cli and kubectl were replaced with Lockscope's own.
struct NativeArguments {
    QStringList arguments;
    ClientOptions client;
    bool isWide = false; ///< `-o wide`
};

/// What nativeArguments() must know about Lockscope's own command line. Options include their dashes.
struct NativeWords {
    QStringList commands;
    QStringList valuedOptions;
};

/// Leaves the values of Lockscope's options, unknown options and everything after `--` as they are. Errors: Usage,
/// which never quotes a password.
[[nodiscard]] Result<NativeArguments> nativeArguments(const QStringList& typed, const NativeWords& words);

/// One line of the help.
struct ClientOptionHelp {
    const char* name; ///< with its dashes
    const char* value; ///< empty: a switch
    const char* summary; ///< for Cli::tr()
};
[[nodiscard]] std::span<const ClientOptionHelp> clientOptionHelp();

} // namespace lockscope::cli
