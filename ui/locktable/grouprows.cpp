// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/grouprows.h"

#include "assessment/holdage.h"
#include "assessment/holdertext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/urgencytone.h"
#include "common/widgets/plaintip.h"
#include "locktable/lockcolumns.h"
#include "problemlines/outlinetext.h"
#include "trends/activitytext.h"

namespace lockscope {

namespace {

QString groupHolderText(const GroupFigures& figures)
{
    if (figures.holderCount == 0)
        return unknownFigure();
    if (figures.holderCount == 1 && !figures.hasUnknownHolders && !figures.isSample && !Presentation::isOn())
        return figures.holder;

    const QString count = GroupRows::tr("%Ln holders", nullptr, int(figures.holderCount));
    return figures.hasUnknownHolders || figures.isSample ? QString(u"\u2265 " + count) : count;
}

QString joinedGroupTexts(QStringList texts, QStringView separator = u" \u00b7 ")
{
    texts.removeAll(QString());
    return texts.join(separator);
}

} // namespace

void GroupRows::setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys)
{
    m_trends = trends;
    m_standbys = standbys;
    m_indexes.clear();

    for (size_t i = 0; trends && i < trends->groups().size(); ++i)
        m_indexes.insert(trends->groups()[i].place, i);
}

QHash<ListGroup, int> GroupRows::problemRanks() const
{
    QHash<ListGroup, int> ranks;
    for (size_t i = 0; m_trends && i < m_trends->groups().size(); ++i) {
        if (const GroupTrend& group = m_trends->groups()[i]; group.urgency > Urgency::WorthChecking)
            ranks.insert({ ListGroup::Kind::Pattern, group.place.second, group.place.first }, int(group.urgency));
    }
    return ranks;
}

const GroupTrend* GroupRows::trendOf(const ListGroup& group) const
{
    const auto index = m_indexes.constFind({ group.database, group.name });
    if (group.kind != ListGroup::Kind::Pattern || index == m_indexes.cend() || *index >= m_trends->groups().size())
        return nullptr;
    const GroupTrend& trend = m_trends->groups()[*index];
    return trend.place == index.key() ? &trend : nullptr; // the indexes are not updated while the list is paused
}

void GroupRows::setActivity(const ActivityTable& table)
{
    m_activity = table;
    m_activeRows.clear();
    for (qsizetype i = 0; i < table.rows.size(); ++i) {
        if (table.rows.at(i).isActive())
            m_activeRows.insert(table.rows.at(i).group.place, i);
    }
}

const ActivityRow* GroupRows::activityOf(const ListGroup& group) const
{
    const bool isOfKeys = group.kind == ListGroup::Kind::Pattern;
    const qsizetype index = isOfKeys ? m_activeRows.value({ group.database, group.name }, -1) : -1;
    return index < 0 ? nullptr : &m_activity.rows.at(index);
}

QString GroupRows::name(const ListSection& section) const
{
    constexpr int longestName = 120;
    const ListGroup& group = section.group;
    switch (group.kind) {
    case ListGroup::Kind::Pattern: {
        const ActivityRow* activity = section.isPlain ? activityOf(group) : nullptr;
        return activity ? ActivityRowText(m_activity, *activity).name()
                        : groupRowName({ .place = { group.database, group.name }, .hasOtherKeys = true });
    }
    case ListGroup::Kind::Holder:
        if (Presentation::isOn())
            return tr("Holder %1").arg(section.number);
        return displayText(m_sections.holderOf(section).second.name.toUtf8(), longestName);
    case ListGroup::Kind::UnknownHolder:
        return tr("Not identified");
    case ListGroup::Kind::Others:
        break;
    }
    return tr("(other groups)");
}

QString GroupRows::state(const ListSection& section) const
{
    if (section.group.isHolder())
        return livenessWord(m_sections.holderOf(section).first);
    if (section.held > 0)
        return tr("%L1 held").arg(section.held);
    return isObserved() ? tr("free", "a lock that nobody holds") : unknownFigure();
}

std::optional<Tone> GroupRows::tone(const ListSection& section) const
{
    if (section.group.isHolder()) {
        const Liveness liveness = m_sections.holderOf(section).first;
        if (liveness == Liveness::Gone || liveness == Liveness::Silent)
            return liveness == Liveness::Gone ? Tone::Danger : Tone::Warning;
        return std::nullopt;
    }

    if (const LockRecord* worst = m_sections.worstOf(section))
        return lockTone(*worst);
    const GroupTrend* trend = trendOf(section.group);
    return trend && trend->urgency > Urgency::WorthChecking ? std::optional(urgencyTone(trend->urgency)) : std::nullopt;
}

QString GroupRows::verdict(const ListSection& section) const
{
    if (const LockRecord* worst = m_sections.worstOf(section)) {
        if (!section.hasOwnRow)
            return {}; // the row of a lock has it as its state
        const qsizetype affected = m_sections.figuresOf(section).likeWorst;
        const QString standing = lockStanding(*worst);
        return affected > 0 && affected < section.held
            ? tr("%L1 %2", "a number of locks and their state").arg(affected).arg(standing)
            : standing;
    }

    const GroupTrend* trend = trendOf(section.group);
    const bool hasProblem = trend && trend->problem && trend->urgency > Urgency::WorthChecking;
    return hasProblem ? problemTitle(*trend->problem, trend->urgency).toLower() : QString();
}

QString GroupRows::role(const ListSection& section) const
{
    const GroupTrend* trend = trendOf(section.group);
    if (!trend || !section.hasOwnRow)
        return {};

    const auto standbys = m_standbys.constFind(trend->place);
    return groupRowStatus(*trend, standbys == m_standbys.cend() ? std::nullopt : std::optional(*standbys), {});
}

QString GroupRows::note(const ListSection& section) const
{
    if (section.group.isHolder())
        return joinedGroupTexts({ tr("%Ln locks", nullptr, int(section.held)), verdict(section) });
    if (!isObserved())
        return section.hasOwnRow ? tr("Not observed") : QString();

    QStringList parts { verdict(section) };
    if (const ActivityRow* activity = activityOf(section.group)) {
        for (const QList<ActivityNote> notes = activity->notes(); const ActivityNote& one : notes)
            parts += ActivityRowText(m_activity, *activity).noteSubject(one);
    }
    return joinedGroupTexts(parts << role(section));
}

std::optional<Tone> GroupRows::noteTone(const ListSection& section) const
{
    if (const std::optional<Tone> problem = verdict(section).isEmpty() ? std::nullopt : tone(section))
        return problem;

    const ActivityRow* activity = activityOf(section.group);
    const QList<ActivityNote> notes = activity ? activity->notes() : QList<ActivityNote>();
    const bool isTrouble
        = !notes.isEmpty() && notes.constFirst().isCurrent && notes.constFirst().kind != ActivityNote::Kind::Waiters;
    return isTrouble ? std::optional(Tone::Warning) : std::nullopt;
}

// It can name hosts.
QString GroupRows::evidence(const ListSection& section) const
{
    return Presentation::isOn() ? QString() : m_sections.holderOf(section).second.evidence;
}

QString GroupRows::figure(const ListSection& section, LockColumn column, SteadyTime now) const
{
    if (column == LockColumn::Owner && section.group.isHolder())
        return evidence(section);

    const GroupFigures& figures = m_sections.figuresOf(section);
    if (column == LockColumn::Waiters) {
        const ActivityRow* activity = activityOf(section.group);
        const qint64 waiting = std::max(figures.waiters, activity ? activity->waiting : 0);
        return figures.oldest || waiting > 0 ? waitingClientsText(waiting) : QString();
    }
    if (!figures.oldest)
        return {};

    if (column == LockColumn::Owner)
        return groupHolderText(figures);
    if (column == LockColumn::Held) {
        HoldAge age = shownAgeOf(*figures.oldest, now);
        age.bound = figures.isSample && age.bound == HeldBound::Exact ? HeldBound::AtLeast : age.bound;
        return age.isKnown() ? holdAgeText(age, calmDurationText) : holdAgeText(age);
    }
    if (column == LockColumn::Remaining) {
        const QString shortest = lockCellText(*figures.soonest, column, now);
        return figures.isSample && figures.soonest->hasDeadline() ? QString(u"\u2264 " + shortest) : shortest;
    }
    return {};
}

QString GroupRows::rest(const ListSection& section) const
{
    return tr("%L1 more", "locks of a group").arg(m_sections.restOf(section));
}

GroupDescription GroupRows::description(const ListSection& section) const
{
    GroupDescription group { .name = name(section),
        .held = section.held,
        .sample = m_sections.firstLocksOf(section, GroupDescription::sampleSize) };

    QStringList remarks { role(section) };
    if (const ActivityRow* activity = activityOf(section.group)) {
        const ActivityRowText text(m_activity, *activity);
        group.usualHold = activity->total.lengths.count() > 0 ? text.median() : QString();
        group.rate = text.rate();
        remarks += text.note();
    }
    if (section.group.isHolder())
        remarks += evidence(section);
    else if (m_sections.figuresOf(section).isPolled)
        remarks += tr("clients probably waiting");
    if (section.group.kind == ListGroup::Kind::UnknownHolder)
        remarks += tr("These tokens do not name a process, so the locks may belong to different holders.");
    group.remarks = joinedGroupTexts(remarks, u"\n");
    return group;
}

/// All that the row says besides its name and its figures.
QString GroupRows::sentence(const ListSection& section) const
{
    const ActivityRow* activity = activityOf(section.group);
    return joinedGroupTexts({ state(section), note(section), section.group.isHolder() ? evidence(section) : QString(),
                                activity ? ActivityRowText(m_activity, *activity).rate() : QString() },
        u", ");
}

QVariant GroupRows::data(const ListSection& section, LockColumn column, int role, SteadyTime now) const
{
    switch (role) {
    case Qt::DisplayRole:
        return column == LockColumn::Key  ? name(section)
            : column == LockColumn::State ? state(section)
                                          : figure(section, column, now);
    case Qt::ToolTipRole:
        return plainTip(name(section) + u'\n' + sentence(section));
    case Qt::AccessibleTextRole:
        if (section.isPlain)
            return QString(name(section) + u", " + sentence(section));
        return (section.isExpanded ? tr("expanded group %1, %2") : tr("collapsed group %1, %2"))
            .arg(name(section), sentence(section));
    default:
        return {};
    }
}

QVariant GroupRows::restData(const ListSection& section, LockColumn column, int role) const
{
    if (role == Qt::DisplayRole)
        return column == LockColumn::Key ? rest(section) : QString();
    return role == Qt::AccessibleTextRole ? QString(name(section) + u", " + rest(section)) : QVariant();
}

} // namespace lockscope
