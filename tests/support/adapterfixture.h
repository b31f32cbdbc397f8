// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testprograms.h"

#include <algorithm>

namespace lockscope {

/// Runs `stress` with scriptedadapter.py or a shipped adapter.
class AdapterFixture : public CliFixture {
public:
    /// `program`: cliPath(); `sources`: sourceDir().
    AdapterFixture(QString program, QString sources)
        : CliFixture(std::move(program))
        , m_sources(std::move(sources))
    {
    }

    /// The command of the scripted adapter. A shell stays its parent, so that signals must reach the whole group.
    [[nodiscard]] QStringList scripted(const QString& quirk) const
    {
        return { QStringLiteral("/bin/sh"), QStringLiteral("-c"), QStringLiteral(R"("$0" -S "$@"; exit $?)"),
            testPython(), m_sources + QStringLiteral("/tests/support/scriptedadapter.py"), quirk, journal() };
    }
    [[nodiscard]] QStringList shipped(const QString& file) const
    {
        return { file.endsWith(u".py") ? testPython() : QStringLiteral("php"),
            m_sources + QStringLiteral("/resources/adapters/") + file };
    }
    /// `options` are separated by spaces. The timeout suits a loaded machine, unless they set another. The
    /// checks are skipped, unless an option is about them. The server is the fixture's, unless they name another.
    [[nodiscard]] QStringList arguments(const QString& options, const QStringList& command) const
    {
        const QString variable = environment().value(QStringLiteral("LOCKSCOPE_URI"));
        const QString server = options.contains(u"--uri") ? QString() : QString(QStringLiteral(" --uri ") + variable);
        const QString timeout = options.contains(u"--timeout") ? QString() : QStringLiteral(" --timeout 60000");
        const bool wantsChecks = options.contains(u"--check-adapter") || options.contains(u"--fail-on-findings");
        const QString checks = wantsChecks ? QString() : QStringLiteral(" --no-checks");
        return QString(
                   QStringLiteral("stress --adapter ") + options + server + timeout + checks + QStringLiteral(" --"))
                   .split(u' ')
            + command;
    }
    CliResult stress(const QString& options, const QStringList& command) { return run(arguments(options, command)); }

    /// The scripted processes that have logged this event.
    [[nodiscard]] QList<QByteArray> processesWith(const QByteArray& event) const
    {
        QList<QByteArray> processes;
        const QList<QByteArray> lines = fileContents(journal()).split('\n');
        for (const QByteArray& line : lines) {
            if (line.endsWith(QByteArray(' ' + event)))
                processes.append(line.split(' ').first());
        }
        return processes;
    }
    [[nodiscard]] bool hasLiveProcess() const
    {
        const QList<QByteArray> started = processesWith("started");
        return std::any_of(started.begin(), started.end(), [](const QByteArray& id) {
            return fileContents(QStringLiteral("/proc/%1/cmdline").arg(QString::fromLatin1(id))).contains("scripted");
        });
    }

private:
    [[nodiscard]] QString journal() const { return path(QStringLiteral("journal")); }

    const QString m_sources;
};

} // namespace lockscope
