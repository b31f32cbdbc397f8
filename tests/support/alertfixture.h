// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/clifixture.h"

namespace lockscope {

/// `record --alerts` against a private server, with a rules file and a hook that logs every message.
class AlertFixture {
public:
    /// `program`: cliPath().
    explicit AlertFixture(const QString& program);
    ~AlertFixture(); ///< stops the recorder
    Q_DISABLE_COPY_MOVE(AlertFixture)

    [[nodiscard]] CliFixture& cli() { return m_cli; }
    /// These sections, followed by the logging hook.
    void writeRules(const QByteArray& text);
    QProcess& startRecorder(const QStringList& options = {});
    CliResult stopRecorder();
    [[nodiscard]] QString recordingsFolder() const;

    /// The output of `alerts --json`.
    [[nodiscard]] QList<QJsonObject> alerts();
    /// The rules are being evaluated, and there is no alert.
    [[nodiscard]] bool isQuiet();
    /// All messages that the hook has received, oldest first.
    [[nodiscard]] QList<QJsonObject> messages() const;
    /// The keys of all firing messages of this rule that the hook has received, sorted.
    [[nodiscard]] QStringList firingKeys(const char* rule) const;

private:
    CliFixture m_cli;
    std::unique_ptr<QProcess> m_recorder;
};

} // namespace lockscope
