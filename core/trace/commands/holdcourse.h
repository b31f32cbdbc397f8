// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/commandverdict.h"

namespace lockscope {

/// A HoldStep in compact form. Times are microseconds of the server's clock.
struct CourseStep {
    /// Whose token a command passes.
    enum class Token : quint8 { None, Holder, Successor, Other };

    qint64 atUs = 0;
    qint64 untilUs = 0;
    qint64 ttlUs = 0;
    qint64 count = 1;
    quint64 tokenId = 0;
    QByteArray address {};
    QByteArray command {};
    quint32 shape = 0; ///< see CommandSignature
    StepOutcome outcome = StepOutcome::Unknown;
    StepDetail detail = StepDetail::None;
    bool isCertain = true;
    bool isMistake = false;
    bool isWrongRelease = false; ///< see PassedToken
    bool hasConstantToken = false;
    bool isFailedRenewal = false; ///< see StepVerdict
    bool isPlainDelete = false;
    bool hasOverwritten = false; ///< it has acquired the lock by replacing the token of the previous hold

    // HoldCourse sets the rest.
    Token token = Token::None;
    quint8 phase = 0; ///< the number of turns up to this step
    bool isTurn = false;
    bool isOfAcquirer = false; ///< it came on the connection that acquired the lock
    bool isOfSuccessor = false; ///< see HoldStep
    bool hasOtherClients = false;
    bool hasSeveralTokens = false;
};

/// The commands from the beginning of one hold to the beginning of the next. If the hold was lost, they continue until
/// its holder returns. Commands share a step only if they have the same relation to the hold. A value of bounded size.
class HoldCourse {
public:
    enum class Beginning : quint8 { None, Found, Acquired };

    /// Forgets all steps, but keeps their memory.
    void restart();
    /// `holderId` is 0 if the token is unknown.
    void begin(Beginning beginning, quint64 holderId, qint64 sinceUs, const HolderWait& wait = {});
    void add(CourseStep step);
    /// Takes the command at that time out of the latest step with this outcome, because it has turned out to have
    /// another. Returns false if there is no such step since the last turn.
    bool withdraw(qint64 atUs, StepOutcome outcome);
    /// The assumed acquisition has succeeded, or has been refused.
    void settleAssumption(bool hasSucceeded);
    /// The same for the acquisition at that time, if it has followed this hold.
    void settleSuccessor(qint64 atUs, bool hasSucceeded);
    /// Sorts the steps, and drops those that tell least. Of a lost hold whose holder has not returned, it drops all
    /// after the successor.
    void shorten(size_t most);

    [[nodiscard]] const std::vector<CourseStep>& steps() const { return m_steps; }
    [[nodiscard]] Beginning beginning() const { return m_beginning; }
    [[nodiscard]] qint64 sinceUs() const { return m_sinceUs; }
    [[nodiscard]] qint64 lengthUs() const { return hasEnded() ? m_endedUs - m_sinceUs : 0; }
    [[nodiscard]] qint64 omittedCommands() const { return m_omitted; }
    [[nodiscard]] const HolderWait& wait() const { return m_wait; }
    [[nodiscard]] qint64 renewedUs() const { return m_renewedUs; } ///< the last renewal; 0 if there was none
    /// `nowUs` is used only if the hold has not ended.
    [[nodiscard]] HoldRenewal renewal(qint64 nowUs) const;
    [[nodiscard]] HoldFault fault() const;
    [[nodiscard]] StepOutcome ending() const { return m_ending; } ///< Unknown until the hold has ended
    [[nodiscard]] bool hasEnded() const { return m_ending != StepOutcome::Unknown; }
    [[nodiscard]] bool isLost() const { return m_ending > StepOutcome::Released; }
    /// Also true if another connection has deleted the key, because only the holder's return shows that as a loss.
    [[nodiscard]] bool awaitsHolder() const { return (isLost() || m_mayBeDeleted) && !m_hasHolderReturned; }
    /// Equal for holds whose commands are alike, apart from reads, refusals and repetitions.
    [[nodiscard]] quint32 pattern() const { return m_pattern; }
    /// The higher, the more the hold has gone wrong; 0 for a hold without any sign of that.
    [[nodiscard]] int oddity() const;
    [[nodiscard]] size_t approximateBytes() const { return m_steps.capacity() * sizeof(CourseStep); }

private:
    void relate(CourseStep& step);
    void noteTtl(const CourseStep& step);
    void noteWrongRelease(const CourseStep& step);
    [[nodiscard]] bool settleDeletion(const CourseStep& step);
    [[nodiscard]] bool merge(const CourseStep& step);
    void dropOne();

    std::vector<CourseStep> m_steps;
    quint64 m_holderId = 0;
    quint64 m_successorId = 0;
    QByteArray m_successorAddress; // empty without a successor
    HolderWait m_wait;
    qint64 m_sinceUs = 0;
    qint64 m_ttlUs = 0; // the latest that was set during the hold
    qint64 m_renewedUs = 0;
    qint64 m_renewalGapUs = 0; // the longest
    qint64 m_endedUs = 0;
    qint64 m_omitted = 0;
    quint32 m_pattern = 0;
    quint8 m_phase = 0;
    Beginning m_beginning = Beginning::None;
    StepOutcome m_ending = StepOutcome::Unknown;
    bool m_hasMistake = false;
    bool m_hasHolderReturned = false;
    bool m_hasWrongRelease = false;
    bool m_isWrongReleaseOwn = false; // nothing suggests that it came from another thread than the holder's
    bool m_hasFailedRenewal = false; // since the last successful one
    bool m_mayBeDeleted = false; // the release may have been another client's
    bool m_wasShortened = false; // by the last renewal, which some libraries do instead of a release
};

} // namespace lockscope
