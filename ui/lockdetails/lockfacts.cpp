// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockfacts.h"

#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "common/figure.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "families/familyregistry.h"
#include "lockdetails/holdertext.h"
#include "lockdetails/leasebar.h"
#include "locks/evidence/lockidle.h"

#include <QFormLayout>
#include <QLabel>
#include <QLocale>

namespace lockscope {

namespace {

QString instantText(SteadyTime instant, const Clock& clock)
{
    const auto age = std::chrono::duration_cast<Milliseconds>(clock.now() - instant);
    return LockFacts::tr("%1 (%2 ago)")
        .arg(wallTimeText(wallTimeOf(instant, clock).toMSecsSinceEpoch()), durationText(age));
}

// What is known of the holder's connection, and why where that is nothing.
QString connectionText(const LockRecord& record, const WatchStatus& status, SteadyTime now)
{
    if (record.extras->doubts && record.extras->doubts->link == HolderLink::Connected)
        return LockFacts::tr("%1 is connected from %2")
            .arg(displayText(record.extras->doubts->identity, 80), displayText(record.extras->doubts->address, 80));
    if (record.extras->doubts && record.extras->doubts->link == HolderLink::Gone)
        return LockFacts::tr("%1 is no longer connected and was last seen %2 ago")
            .arg(displayText(record.extras->doubts->identity, 80),
                durationText(std::chrono::duration_cast<Milliseconds>(now - record.extras->doubts->lastConnected)));
    switch (status.clientEvidence) {
    case ClientEvidence::Refused:
        return LockFacts::tr("unknown: the server does not permit CLIENT LIST");
    case ClientEvidence::TooMany:
        return LockFacts::tr("unknown: there are too many clients to list without blocking the server");
    case ClientEvidence::Available:
        return LockFacts::tr("unknown: the token does not identify a connection");
    case ClientEvidence::Unknown:
        break;
    }
    return LockFacts::tr("not known");
}

QString voteText(const LockVote& vote, SteadyTime now)
{
    if (!vote.exists)
        return LockFacts::tr("no such key");
    QString text = vote.hasToken ? displayText(vote.token, 48) : LockFacts::tr("holder not readable");
    if (vote.deadline == noDeadline)
        text += QStringLiteral(", ") + LockFacts::tr("no TTL");
    else if (vote.deadline > now)
        text += QStringLiteral(", ")
            + LockFacts::tr("%1 left").arg(durationText(std::chrono::duration_cast<Milliseconds>(vote.deadline - now)));
    return text;
}

/// One line a master: whom it names, and for how long.
QString votesText(const LockRecord& record, const WatchStatus& status, SteadyTime now, bool gone)
{
    QStringList lines;
    for (size_t i = 0; i < record.extras->votes->byNode.size(); ++i) {
        const LockVote& vote = record.extras->votes->byNode[i];
        const NodeStatus node = status.nodes.value(qsizetype(i));
        QString line = node.name + QStringLiteral(": ");
        if (gone)
            line += unknownFigure();
        else if (!node.isUp() && !vote.exists)
            line += LockFacts::tr("unreachable");
        else if (vote.isStale || !node.isUp())
            line += LockFacts::tr("last known: %1").arg(voteText(vote, now));
        else
            line += voteText(vote, now);
        lines += line;
    }
    return lines.join(QLatin1Char('\n'));
}

} // namespace

LockFacts::LockFacts(const Clock& clock, QWidget* parent)
    : QWidget(parent)
    , m_clock(clock)
    , m_bar(new LeaseBar(this))
{
    const std::array<QString, rowCount> titles { tr("Votes:"), tr("Acquired:"), tr("First seen:"), tr("Renewals:"),
        tr("Connection:"), tr("Confirmed:"), tr("Library:"), tr("Mode:"), tr("Location:"), tr("Key:"), tr("Idle:"),
        tr("Waiters:"), tr("Fencing token:") };
    auto* form = new QFormLayout(this);
    m_form = form;
    form->setContentsMargins(0, 0, 0, 0);
    form->setVerticalSpacing(4);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    for (int row = 0; row < rowCount; ++row) {
        QLabel* value = textLabel({}, this);
        value->setAccessibleName(titles[std::size_t(row)]);
        m_values[std::size_t(row)] = value;
        form->addRow(titles[std::size_t(row)], value);
        if (row == Votes)
            form->addRow(QString(), m_bar);
    }
    showFormRow(form, m_values[ReadError], false);
}

void LockFacts::show(const LockRecord& record, const WatchStatus& status, SteadyTime now, bool gone)
{
    m_bar->show(record, gone, now);
    set(Acquired,
        record.acquiredAt == unknownTime  ? tr("before watching started")
            : record.isAcquiredAtEarliest ? tr("%1 or later").arg(instantText(record.acquiredAt, m_clock))
                                          : instantText(record.acquiredAt, m_clock));
    set(FirstSeen, instantText(record.firstSeen, m_clock));
    set(Renewals, record.renewals == 0 ? tr("none observed") : QLocale().toString(record.renewals));
    set(Connection, connectionText(record, status, now));
    set(Confirmed, tr("%1 ago").arg(durationText(std::chrono::duration_cast<Milliseconds>(now - record.verifiedAt))));
    QString family = record.family == FamilyId::None ? tr("not recognized")
                                                     : QString(FamilyRegistry::instance().name(record.family));
    if (record.confidence > 0)
        family += QStringLiteral(", ") + tr("%1% confidence").arg(qRound(record.confidence * 100));
    if (!m_rule.isEmpty())
        family += QStringLiteral(": ") + m_rule;
    set(Family, family);
    set(Mode, lockModeTitle(record.mode));
    if (gone)
        set(Idle, unknownFigure());
    else if (m_look && m_look->idleSeconds >= 0)
        set(Idle, durationText(std::chrono::floor<std::chrono::seconds>(now - lastClientAccess(record))));
    // The summary has the verdict on the waiters. This row adds only the names in the library's queue.
    showFormRow(m_form, m_values[Waiters], !gone && m_look && m_look->waiters > 0);
    showFormRow(m_form, m_values[Connection], !record.extras->evidence || record.extras->evidence->holders.isEmpty());
    const QString node = status.nodeName(record.node);
    set(Place,
        record.extras->votes ? tr("db %1 on %2 masters").arg(record.database).arg(record.extras->votes->byNode.size())
                             : tr("db %1 on %2").arg(record.database).arg(node.isEmpty() ? unknownFigure() : node));
    showFormRow(m_form, m_values[Votes], record.extras->votes != nullptr);
    set(Votes, record.extras->votes ? votesText(record, status, now, gone) : QString());
}

void LockFacts::showLook(const std::optional<LockInspection>& inspection)
{
    m_rule.clear();
    for (const Row row : { Idle, Fence })
        set(row, unknownFigure());
    m_look = inspection;
    showFormRow(m_form, m_values[ReadError], inspection && !inspection->exists);
    if (!inspection)
        return;
    if (!inspection->exists) {
        set(ReadError, tr("the key does not exist"));
        return;
    }
    m_rule = inspection->rule;
    if (inspection->fence)
        set(Fence, QLocale().toString(*inspection->fence));
    set(Waiters, waitersText(*inspection));
}

void LockFacts::showLookError(const Error& error)
{
    showLook(std::nullopt);
    set(ReadError, tr("could not be read: %1").arg(errorMessage(error)));
    showFormRow(m_form, m_values[ReadError], true);
}

void LockFacts::set(Row row, const QString& text) { setLiveText(m_values[row], text); }

void LockFacts::forgetSelections()
{
    for (QLabel* value : m_values)
        clearSelection(value);
}

} // namespace lockscope
