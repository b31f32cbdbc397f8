// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programchecks.h"

#include "base/config/typedbytes.h"
#include "base/lookup.h"
#include "base/text/programtext.h"
#include "base/text/shellword.h"
#include "base/text/urlpasswords.h"
#include "lab/model/stresstext.h"

#include <array>
#include <utility>

namespace lockscope {

namespace {

/// The name and the title of each check.
constexpr std::array<std::pair<const char*, const char*>, 7> programCheckNames { {
    { "exclusion", QT_TRANSLATE_NOOP("lockscope::Stress", "A held lock cannot be acquired") },
    { "refused_attempt", QT_TRANSLATE_NOOP("lockscope::Stress", "A refused attempt changes nothing") },
    { "ttl", QT_TRANSLATE_NOOP("lockscope::Stress", "The lock has a TTL that outlasts the work") },
    { "interrupted_acquire", QT_TRANSLATE_NOOP("lockscope::Stress", "An acquisition can be interrupted at any point") },
    { "late_renewal", QT_TRANSLATE_NOOP("lockscope::Stress", "A former holder cannot renew the lock") },
    { "late_release", QT_TRANSLATE_NOOP("lockscope::Stress", "A former holder cannot release the lock") },
    { "acquire_error",
        QT_TRANSLATE_NOOP("lockscope::Stress", "An error or a lost reply is not taken for an acquisition") },
} };

/// What to do if the program is meant to behave like this; empty if it cannot be.
QString exceptionText(Mistake mistake, const QByteArray& key)
{
    const QString pattern = shellWord(withMaskedUrls(literalPattern(key)));
    if (mistake == Mistake::SharedToken)
        return StressText::tr("If each real instance is configured with its own token, start the program with a "
                              "script that gives each run its own.");
    if (mistake == Mistake::ErrorTakenForLock)
        return textForProgram(
            StressText::tr("If the program is meant to continue without the lock, exclude the key with --ignore %1."),
            StressText::tr("If the program is meant to continue without the lock, add %1 to “Ignore”."))
            .arg(pattern);
    if (hasLockName(ProgramKey { 0, key }))
        return {};
    return textForProgram(StressText::tr("If this key is not meant as a lock, exclude it with --ignore %1."),
        StressText::tr("If this key is not meant as a lock, add %1 to “Ignore”."))
        .arg(pattern);
}

} // namespace

void ProgramChecks::convict(ProgramCheck check, Mistake mistake, const MistakeText& wording)
{
    MistakeText text = wording.cause.isEmpty() ? explainMistake(mistake, {}) : wording;
    if (const QString exception = exceptionText(mistake, m_key); !exception.isEmpty())
        text.fix += u' ' + exception;
    m_steps.last().isWrong = true;
    ++m_convictions;
    add(check, CheckResult::Failed, text);
}

void ProgramChecks::skip(ProgramCheck check, const QString& reason, bool isObstacle)
{
    add(check, CheckResult::NotTested, { reason, {} });
    if (isObstacle && m_obstacle.isEmpty())
        m_obstacle = reason;
}

bool ProgramChecks::adviseIfUndecided(ProgramCheck check, const QString& advice)
{
    LockCheck* const found = findBy(m_results, nameOf(check).toLatin1(), &LockCheck::name);
    if (!found || found->result == CheckResult::Passed || found->result == CheckResult::Failed)
        return false;

    found->cause += u' ' + advice;
    return true;
}

QString ProgramChecks::nameOf(ProgramCheck check)
{
    return QString::fromLatin1(programCheckNames.at(size_t(check)).first);
}

void ProgramChecks::add(ProgramCheck check, CheckResult result, const MistakeText& text, const QString& finding)
{
    const auto& [name, title] = programCheckNames.at(size_t(check));
    LockCheck added { name, StressText::tr(title), result, text.cause, text.fix, std::exchange(m_steps, {}) };
    added.key = m_key;
    added.finding = finding;

    if (LockCheck* const earlier = findBy(m_results, added.name, &LockCheck::name))
        *earlier = worstChecksFirst({ *earlier, added }).constFirst();
    else
        m_results.append(added);
}

QString ProgramChecks::commandsText(const ProgramSteps& steps) const
{
    std::vector<std::shared_ptr<ProxiedCommand>> commands;
    for (const ProgramStep& step : steps)
        commands.insert(commands.end(), step.commands.begin(), step.commands.end());
    return proxiedCommandsText(commands, m_key, m_ttl.value_or(Milliseconds::max()));
}

void ProgramChecks::noteCommands(int client, const QString& text, const ProgramSteps& steps, CheckStep::Hold hold)
{
    m_steps.append(
        { CheckStep::Kind::Operation, client, text.arg(checkClientName(client)), commandsText(steps), hold });
}

void ProgramChecks::noteAcquisition(int client, const ProgramStep& step)
{
    noteCommands(client, StressText::tr("%1 acquires the lock."), { step }, CheckStep::Hold::Begins);
}

void ProgramChecks::noteRefusal(int client, const ProgramStep& step)
{
    noteCommands(client, StressText::tr("%1 tries to acquire the lock, and is refused."), { step });
}

void ProgramChecks::notePrintedWork(int client, const QString& line)
{
    const QString text = StressText::tr("%1 prints the line that shows the work.").arg(checkClientName(client));
    m_steps.append({ CheckStep::Kind::Operation, client, text, line, CheckStep::Hold::Begins });
    m_steps.last().isPrinted = true;
}

void ProgramChecks::noteFault(int client, const QString& text)
{
    m_steps.append({ CheckStep::Kind::Fault, client, text.arg(checkClientName(client)), {} });
}

} // namespace lockscope
