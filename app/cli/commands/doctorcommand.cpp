// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "deployment/followedaddress.h"
#include "reports/doctorjson.h"
#include "reports/doctorreporttext.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int seriousStatus = 5;
constexpr int usualWidth = 100;

int outputWidth(const Streams& streams)
{
    const int width = TerminalStyle::of(streams.out).width;
    return width == 0 ? usualWidth : std::min(width, usualWidth + 20);
}

class DoctorCommand final : public Command {
public:
    DoctorCommand()
        : Command({ "doctor", CommandGroup::Deployment, Argument::None, "",
            Cli::tr("check whether the server settings are safe for locks"),
            { { QStringLiteral("lockscope-cli doctor"), Cli::tr("show every finding and its fix") },
                { QStringLiteral("lockscope-cli doctor --quiet"),
                    Cli::tr("for cron jobs: print one line per finding, and exit with code 5 if any finding is "
                            "serious") } } })
    {
        add(databasesOption(invocation()));
        add(budgetOption(invocation()));
        add(deepOption(invocation()));
    }
    [[nodiscard]] Result<int> run(Session& session) override;
};

Result<int> DoctorCommand::run(Session& session)
{
    invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    // Progress is for somebody who waits in front of a terminal.
    if (session.streams().outIsTerminal && !invocation().json) {
        QObject::connect(
            &session.deployment(), &Deployment::examinationProgressed, &session, [&session](int done, int parts) {
                session.showStatus(Cli::tr("completed %1 of %2 checks").arg(done).arg(parts));
            });
    }
    const Result<DoctorReport> report = session.await(session.deployment().examine({}));
    if (!report)
        return fail(report.error());
    // run() follows the address and starts this command again.
    if (report->leadsElsewhere && followedAddress(invocation().deployment.specs, *report->leadsElsewhere))
        return fail(*report->leadsElsewhere);
    if (invocation().json) {
        session.write(doctorToJson(*report) + '\n');
    } else {
        DoctorTextOptions options;
        options.width = outputWidth(session.streams());
        options.brief = invocation().quiet;
        session.writeReport(doctorReportText(*report, session.deployment().title(), options).toUtf8());
    }
    return report->worst() == Severity::Serious ? seriousStatus : 0;
}

} // namespace

CommandPointer makeDoctorCommand() { return std::make_unique<DoctorCommand>(); }

} // namespace lockscope::cli
