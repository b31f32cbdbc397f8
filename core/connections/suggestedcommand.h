// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "redis/environment.h"

#include <QByteArrayList>
#include <QStringList>

#include <optional>

namespace lockscope {

struct ConnectionSpec;

/// For this long after a complete diagnosis, nothing advises another for the same hold.
inline constexpr Milliseconds diagnosisAdvicePause { 300'000 };

/// A diagnosis of the window that ran to its end. A value.
struct CompleteDiagnosis {
    SteadyTime endedAt {};
    std::optional<QByteArray> key {}; ///< empty: all locks
};

/// The deployment that a suggested command must reach, and the safeguards that it must keep. A value without secrets.
struct CommandTarget {
    QString savedName; ///< `NAME` or `GROUP/NAME` of a saved connection; used instead of `uris`
    QStringList uris; ///< without passwords; several form a quorum
    int database = 0; ///< the one that the connection selects
    Environment environment = Environment::Unspecified;
    bool readOnly = false;
    QStringList passwordFiles; ///< absolute paths
    QString familiesFile; ///< absolute path; empty: the default
    QByteArrayList matches; ///< the globs of `--match`
    QStringList families; ///< the names of `--family`
    QString kube; ///< the value of `--kube`, with the pinned context; `uris` may then be empty
    QString kubeSecret; ///< the value of `--kube-secret`
    QString passwordCommand; ///< set it with setPasswordCommand()
    QString sentinelPasswordFile; ///< absolute path
    Milliseconds timeout { 0 }; ///< 0: the default
    bool needsPassword = false; ///< the connection has a password that a saved connection does not supply
    bool isSavedReadOnly = false; ///< the saved connection refuses writes
    bool lacksUser = false; ///< the server needs an ACL user, and the reader of the command has another one
    bool usesPasswordCommand = false; ///< also if `passwordCommand` is empty
    bool isOnScreen = false; ///< the commands are only shown to the operator, and are neither stored nor sent
    QString recorder; ///< the value of `--recorder`, for the commands that use a recorder

    // The diagnosis whose report makes the suggestion, which must not lead back to it.
    QByteArray diagnosedKey {}; ///< its argument; empty if it had none
    Milliseconds diagnosedFor { 0 }; ///< its `--duration`
    bool wantedTrace = false; ///< it ran without `--no-trace`
    bool isTraceRefused = false; ///< by the server, or because of the server's load
    bool isShown = false; ///< `show` makes the suggestion, instead of a diagnosis
    QList<CompleteDiagnosis> recentDiagnoses {}; ///< set them with setRecentDiagnoses()

    /// Keeps those that ended within diagnosisAdvicePause.
    void setRecentDiagnoses(QList<CompleteDiagnosis> diagnoses, SteadyTime now);
    /// Whether one of those has examined this key, during the hold that was first seen at `firstSeen`.
    [[nodiscard]] bool hasJustDiagnosed(const QByteArray& key, SteadyTime firstSeen = SteadyTime::min()) const;
    [[nodiscard]] bool hasDiagnosed(const QByteArray& key) const { return !key.isEmpty() && key == diagnosedKey; }
    /// Whether this was the longer diagnosis that advice suggests last. No further observation may follow it.
    [[nodiscard]] bool isLastDiagnosis() const
    {
        return !diagnosedKey.isEmpty() && diagnosedFor >= std::chrono::minutes(2);
    }
    /// Whether the target says how to connect.
    [[nodiscard]] bool hasServer() const { return !uris.isEmpty() || !kube.isEmpty(); }
    /// Whether the operator has to add a password option to each command.
    [[nodiscard]] bool lacksPassword() const;
    /// Ignores a command that appears to contain a secret, or one of the passwords of `masters`.
    void setPasswordCommand(const QString& command, const QList<ConnectionSpec>& masters);
    /// The target for alerts, saved reports and whatever else is stored or sent. It has no password command, because
    /// any of its arguments can be a secret.
    [[nodiscard]] CommandTarget forOthers() const;
    /// A translated sentence that tells the operator to add the password command; empty unless commands omit one.
    [[nodiscard]] QString passwordCommandAdvice() const;
    /// A sandbox gets no URI, because its URI would start another server.
    [[nodiscard]] static CommandTarget of(const QList<ConnectionSpec>& masters);
    /// Uses the address of a node (`host:port` or a socket path) if the target names no server.
    [[nodiscard]] CommandTarget orNode(const QString& node) const;
};

/// One hold that a command releases.
struct SuggestedHold {
    QByteArray key;
    QByteArray fingerprint; ///< of the token, with `#`
    QByteArray expiry; ///< the value of `--expect-expiry`: a time, `never` or `any`
};

/// Builds a `lockscope-cli` command line that an operator can paste into sh, bash, zsh or fish. More options can be
/// appended to the text. Every command that Lockscope suggests for a deployment is built here.
class SuggestedCommand {
public:
    explicit SuggestedCommand(const char* name);

    /// The command's KEY; any bytes. Call it before the options.
    SuggestedCommand& key(const QByteArray& key);
    /// Instead of key(), for `force-release`: these holds, and no other key.
    SuggestedCommand& holds(QList<SuggestedHold> named);
    SuggestedCommand& argument(const QByteArray& word);
    /// `name` is without dashes.
    SuggestedCommand& flag(const char* name);
    SuggestedCommand& option(const char* name, const QByteArray& value);
    /// A `--match` glob; any bytes.
    SuggestedCommand& match(const QByteArray& glob);
    /// Adds `--db` unless both the lock and the connection are in database 0.
    SuggestedCommand& database(int number);
    /// For commands that select many locks: keeps the target's `--match` and `--family`.
    SuggestedCommand& inScope();

    [[nodiscard]] QString text(const CommandTarget& target) const;

private:
    void addTarget(const CommandTarget& target);

    QStringList m_words; // quoted
    std::optional<int> m_database;
    bool m_isInScope = false;
    bool m_isWrite = false;
};

} // namespace lockscope
