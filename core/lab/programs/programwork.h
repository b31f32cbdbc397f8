// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"

namespace lockscope {

/// What the output of a disturbed run says about its work. A value.
struct WorkSighting {
    enum class Kind : quint8 {
        Absent,
        Unclear, ///< it printed a line like the holders', but its output also shows that it did something else
        Unexplained, ///< it printed the work without any lock; that is no proof, but nothing excuses it
        Excused, ///< it may have had the right to work, or the work may not belong to this key
        Done,
    };
    Kind kind = Kind::Absent;
    QString line {}; ///< empty if Absent; may contain secrets

    [[nodiscard]] bool lacksExcuse() const { return kind == Kind::Done || kind == Kind::Unexplained; }
};

/// The printed lines that show the work under one key. No I/O. Where the output allows two explanations, it chooses the
/// one that does not accuse the program. A value.
class ProgramWork {
public:
    /// Both undisturbed runs must contain an acquisition of `key`.
    ProgramWork(const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key);
    /// Empty unless both runs print the work during that hold.
    [[nodiscard]] static std::optional<ProgramWork> ofLaterHold(
        const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, int earlierHolds);

    /// Whether both runs printed the same matching line after the acquisition.
    [[nodiscard]] bool isKnown() const { return !m_signs.isEmpty(); }
    /// Of those lines.
    [[nodiscard]] QSet<QString> wordings() const { return { m_signs.keyBegin(), m_signs.keyEnd() }; }
    /// Whether the work is unknown only because a run printed it while it awaited the reply to its acquisition.
    [[nodiscard]] bool mayPrecedeReply() const { return m_mayPrecedeReply; }
    /// Whether that line follows the release, so that it may only say that the program has finished.
    [[nodiscard]] bool followsRelease() const { return m_followsRelease; }
    /// Whether the program itself printed a matching line outside its holds, and without another lock.
    [[nodiscard]] bool isUnprotected() const { return isKnown() && m_isUnprotected && m_belongsToKey; }
    /// False if the line belongs to a later request or to another lock.
    [[nodiscard]] bool belongsToKey() const { return m_belongsToKey; }
    /// The longest time from the acquisition to that line.
    [[nodiscard]] SteadyTime::duration delay() const { return m_delay; }
    /// Whether holders had printed the line when their trigger ended.
    [[nodiscard]] bool precedesAnswer() const { return m_precedesAnswer; }

    /// For a run that was disturbed at `since`.
    [[nodiscard]] WorkSighting after(const ProgramTrace& trace, SteadyTime since) const;
    /// For a run whose `attempt` met another run's value.
    [[nodiscard]] WorkSighting afterRefusal(const ProgramTrace& trace, const ProgramStep& attempt) const;
    /// For a later hold: Unclear if the whole `run` printed no more work than its earlier holds account for.
    [[nodiscard]] WorkSighting unlessOwed(WorkSighting sighting, const ProgramTrace& run) const;
    /// Whether the run printed any of the holders' lines of work between these times.
    [[nodiscard]] bool appearsIn(
        const ProgramTrace& trace, SteadyTime from = SteadyTime::min(), SteadyTime to = SteadyTime::max()) const;

private:
    using Numbers = QList<QList<double>>; ///< of each line with one wording
    struct Sign {
        Numbers first {};
        Numbers second {};
        [[nodiscard]] bool allows(const QList<double>& numbers) const;
    };

    void learnSigns(const ProgramLines& first, const ProgramLines& second);
    void learnCourse(const ProgramTrace& trace, const ProgramHold& hold);
    [[nodiscard]] qsizetype countSigns(const ProgramTrace& trace) const;
    [[nodiscard]] ProgramLines signsAfter(const ProgramTrace& trace, SteadyTime since) const;
    [[nodiscard]] WorkSighting withoutSign(const ProgramTrace& trace, SteadyTime since) const;
    [[nodiscard]] bool takesLock(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const;

    ProgramKey m_key;
    QHash<QString, Sign> m_signs; ///< by wording
    QSet<QString> m_wordingsOfHold; ///< of the holders' other lines, if the work follows the release
    QSet<QString> m_usualMatches; ///< the wordings of all matching lines of a holder
    QSet<QString> m_lockReports; ///< the wordings that only report an acquisition or a release
    qsizetype m_signsOfEarlierHolds = 0; ///< known only if each hold prints the same number
    SteadyTime::duration m_delay {};
    bool m_mayPrecedeReply = false;
    bool m_followsRelease = false;
    bool m_isUnprotected = true;
    bool m_precedesAnswer = true;
    bool m_belongsToKey = true;
    bool m_mayLackLines = false;
    bool m_hasOneToken = false;
};

/// Whether `refused` lacks a line that both undisturbed runs printed after acquiring `key`.
[[nodiscard]] bool omitsHolderLine(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramLines& refused);
/// The lines of `first` that both runs printed after acquiring `key`, one of each wording: those during the hold, or
/// else the later ones. Lines that `refused` lacks come first. Its own lines would convict the program, so
/// they are left out if they follow the hold or only mention the lock.
[[nodiscard]] QStringList holderLinesOf(
    const ProgramTrace& first, const ProgramTrace& second, const ProgramKey& key, const ProgramLines& refused);

} // namespace lockscope
