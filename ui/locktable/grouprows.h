// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/groupcard.h"
#include "common/style/theme.h"
#include "table/listsections.h"
#include "trends/activitytable.h"
#include "trends/locktrends.h"

#include <QCoreApplication>
#include <QVariant>

namespace lockscope {

/// The texts of the list's rows for groups and holders. GUI thread.
class GroupRows {
    Q_DECLARE_TR_FUNCTIONS(lockscope::GroupRows)

public:
    /// `sections` outlives it, and every section below is one of them.
    explicit GroupRows(const ListSections& sections)
        : m_sections(sections)
    {
    }

    /// Call it after every sample. `trends` must stay valid until the next call; null while the list shows the past.
    void setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys);
    [[nodiscard]] QHash<ListGroup, int> problemRanks() const; ///< for ListSections::setProblemRanks()
    [[nodiscard]] const GroupTrend* trendOf(const ListGroup& group) const; ///< null unless it is a lock group with one

    void setActivity(const ActivityTable& table); ///< of the last two minutes
    [[nodiscard]] const ActivityTable& activity() const { return m_activity; }
    [[nodiscard]] bool hasActivity() const { return !m_activeRows.isEmpty(); }
    [[nodiscard]] const ActivityRow* activityOf(const ListGroup& group) const; ///< null unless it is active

    [[nodiscard]] QString name(const ListSection& section) const;
    /// `42 held` or `free` for a group, and `alive` or `silent` for a holder.
    [[nodiscard]] QString state(const ListSection& section) const;
    [[nodiscard]] std::optional<Tone> tone(const ListSection& section) const; ///< of its state; empty if all is well
    /// The problem, the notes and the role of a group, or the number of a holder's locks. May be empty.
    [[nodiscard]] QString note(const ListSection& section) const;
    [[nodiscard]] std::optional<Tone> noteTone(const ListSection& section) const;
    /// The holders or a holder's evidence, the oldest age, the shortest TTL or the waiters; empty for other columns.
    [[nodiscard]] QString figure(const ListSection& section, LockColumn column, SteadyTime now) const;
    [[nodiscard]] QString rest(const ListSection& section) const; ///< `39 more`
    [[nodiscard]] GroupDescription description(const ListSection& section) const; ///< without the endings

    [[nodiscard]] QVariant data(const ListSection& section, LockColumn column, int role, SteadyTime now) const;
    [[nodiscard]] QVariant restData(const ListSection& section, LockColumn column, int role) const;

private:
    [[nodiscard]] QString verdict(const ListSection& section) const;
    [[nodiscard]] QString role(const ListSection& section) const;
    [[nodiscard]] QString evidence(const ListSection& section) const;
    [[nodiscard]] QString sentence(const ListSection& section) const;
    [[nodiscard]] bool isObserved() const { return !m_trends || m_trends->totals().empty() || m_trends->isObserved(); }

    const ListSections& m_sections;
    const LockTrends* m_trends = nullptr;
    QHash<LockPlace, size_t> m_indexes; // into LockTrends::groups()
    QHash<LockPlace, qint64> m_standbys;
    ActivityTable m_activity;
    QHash<LockPlace, qsizetype> m_activeRows; // into m_activity
};

} // namespace lockscope
