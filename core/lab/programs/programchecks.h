// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/mistake.h"
#include "lab/model/lockcheck.h"
#include "lab/programs/programevidence.h"

namespace lockscope {

/// The checks of a program. They have the names of the corresponding checks of an adapter.
enum class ProgramCheck : quint8 {
    Exclusion,
    RefusedAttempt,
    Ttl,
    InterruptedAcquire,
    LateRenewal,
    LateRelease,
    AcquireError
};

/// Collects the results for one key of a program, and the steps of its next counterexample. Texts are translated.
class ProgramChecks {
public:
    /// `ttl` is shown as a placeholder in commands.
    ProgramChecks(QByteArray key, std::optional<Milliseconds> ttl)
        : m_key(std::move(key))
        , m_ttl(ttl)
    {
    }

    // A check that gets several results keeps the worst one.
    void pass(ProgramCheck check) { add(check, CheckResult::Passed, {}); }
    /// With `isObstacle`, the check should have run, so that the test must not pass. `reason` then names the key.
    void skip(ProgramCheck check, const QString& reason, bool isObstacle = false);
    void block(ProgramCheck check, const QString& reason) { skip(check, reason, true); }
    /// `finding` as in LockCheck.
    void remark(ProgramCheck check, const QString& finding, const QString& cause, const QString& fix)
    {
        add(check, CheckResult::Remark, { cause, fix }, finding);
    }
    /// Appends a sentence to the cause, and returns true, if the check has neither passed nor failed.
    bool adviseIfUndecided(ProgramCheck check, const QString& advice);
    /// The last step shows the mistake. `wording` replaces the mistake's usual texts, unless it is empty.
    void convict(ProgramCheck check, Mistake mistake, const MistakeText& wording = {});

    /// `client` is 0 for A. `%1` in `text` becomes its name.
    void noteCommands(
        int client, const QString& text, const ProgramSteps& steps, CheckStep::Hold hold = CheckStep::Hold::Unchanged);
    void noteAcquisition(int client, const ProgramStep& step);
    void noteRefusal(int client, const ProgramStep& step);
    /// `line` is fit for display.
    void notePrintedWork(int client, const QString& line);
    void noteFault(int client, const QString& text);
    void noteWait(const QString& text) { m_steps.append({ CheckStep::Kind::Wait, -1, text, {} }); }

    [[nodiscard]] const QList<LockCheck>& results() const { return m_results; }
    /// How often convict() was called.
    [[nodiscard]] int convictions() const { return m_convictions; }
    /// The first reason that block() was given; usually empty.
    [[nodiscard]] const QString& obstacle() const { return m_obstacle; }
    /// The commands and replies of `steps`, with placeholders for the key and the tokens.
    [[nodiscard]] QString commandsText(const ProgramSteps& steps) const;
    /// The key, fit for display.
    [[nodiscard]] QString keyText() const { return programKeyText(m_key); }
    [[nodiscard]] static QString nameOf(ProgramCheck check);

private:
    void add(ProgramCheck check, CheckResult result, const MistakeText& text, const QString& finding = {});

    const QByteArray m_key;
    const std::optional<Milliseconds> m_ttl;
    QList<CheckStep> m_steps;
    QList<LockCheck> m_results;
    QString m_obstacle;
    int m_convictions = 0;
};

} // namespace lockscope
