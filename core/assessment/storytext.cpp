// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/storytext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/cellwidth.h"
#include "base/text/plural.h"
#include "families/lockrole.h"
#include "locks/evidence/storyrestore.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Story)
};

/// Of a run of ordinary holds, so many are shown.
constexpr int shownOrdinaryHolds = 3;
constexpr int widestStoryColumn = 44;

/// The time, the lock, the client and the text.
using StoryRow = std::array<QString, 4>;

QString storyClientText(const QString& client)
{
    return client.isEmpty() ? StoryText::tr("another client") : displayText(client.toUtf8());
}

QString storyLockText(const StoryEvent& event)
{
    return displayText(event.key) + (event.field.isEmpty() ? QString() : QString(u' ' + displayText(event.field)));
}

QString storyStepText(const StoryEvent& event)
{
    const int count = pluralCount(event.count);
    switch (event.step) {
    case StoryStep::Found:
        return StoryText::tr("already held the lock");
    case StoryStep::Acquired:
        return isRestore(event) ? StoryText::tr("restored by %1").arg(storyClientText(event.other))
                                : StoryText::tr("acquired");
    case StoryStep::Refused:
        return count == 1 ? StoryText::tr("refused") : StoryText::tr("refused %1 times").arg(event.count);
    case StoryStep::Renewed:
        return count == 1 ? StoryText::tr("renewed") : StoryText::tr("renewed %1 times").arg(event.count);
    case StoryStep::Released:
        return StoryText::tr("released");
    case StoryStep::Expired:
        return event.other.isEmpty() || event.isTraced
            ? StoryText::tr("expired")
            : StoryText::tr("expired after %1 shortened the TTL").arg(storyClientText(event.other));
    case StoryStep::Deleted:
        return StoryText::tr("deleted the lock of %1").arg(storyClientText(event.other));
    case StoryStep::Overwrote:
        return event.other.isEmpty() ? StoryText::tr("wrote the key without a condition")
                                     : StoryText::tr("overwrote the lock of %1").arg(storyClientText(event.other));
    case StoryStep::UsedLate:
        return StoryText::tr("tried to release or renew the lock that it had lost");
    case StoryStep::Failed:
        return count == 1 ? StoryText::tr("command failed") : StoryText::tr("%1 commands failed").arg(event.count);
    case StoryStep::Forced:
        return event.other.isEmpty() ? StoryText::tr("force-released")
                                     : StoryText::tr("force-released by %1").arg(storyClientText(event.other));
    case StoryStep::Lost:
        return StoryText::tr("lost on the server");
    case StoryStep::Ended:
        return StoryText::tr("no longer held (the ending was not observed)");
    case StoryStep::ReleasedFree:
        return count == 1 ? StoryText::tr("tried to release a free lock")
                          : StoryText::tr("tried to release a free lock %1 times").arg(event.count);
    case StoryStep::Gap:
        break;
    }
    return StoryText::tr("gap: events are unknown");
}

bool isOrdinaryStep(const StoryEvent& event) { return event.step <= StoryStep::Released && !isRestore(event); }

/// Where the shown part of a run of ordinary events begins; `first` if the run is short.
qsizetype startOfLatestHolds(const LockStory& story, qsizetype first, qsizetype end)
{
    qsizetype start = first;
    int holds = 0;
    for (qsizetype i = end - 1; i >= first; --i) {
        if (story[i].step == StoryStep::Acquired && ++holds == shownOrdinaryHolds)
            start = i;
    }
    return holds > shownOrdinaryHolds + 1 ? start : first;
}

StoryRow storyRowOf(const StoryEvent& event)
{
    const QString client = displayText(event.client.toUtf8());
    return { wallTimeText(event.atMs), storyLockText(event),
        event.hasOtherClients && !client.isEmpty() ? StoryText::tr("%1 and others").arg(client) : client,
        storyEventText(event) };
}

StoryRow collapsedStoryRow(const LockStory& run)
{
    const auto total = [&run](StoryStep step) {
        qint64 sum = 0;
        for (const StoryEvent& event : run)
            sum += event.step == step ? event.count : 0;
        return QString::number(sum);
    };
    // Only a trace sees refusals.
    const QString counts = run.first().isTraced
        ? StoryText::tr("acquisitions: %1, releases: %2, refusals: %3")
              .arg(total(StoryStep::Acquired), total(StoryStep::Released), total(StoryStep::Refused))
        : StoryText::tr("acquisitions: %1, releases: %2").arg(total(StoryStep::Acquired), total(StoryStep::Released));
    return { wallTimeText(run.first().atMs), {}, {},
        StoryText::tr("%1 until %2").arg(counts, wallTimeText(run.last().atMs)) };
}

struct StoryRows {
    QList<StoryRow> rows;
    qsizetype lastMistake = -1;
};

StoryRows storyRowsOf(const LockStory& story)
{
    StoryRows all;
    for (qsizetype i = 0; i < story.size();) {
        const qsizetype end = std::find_if_not(story.begin() + i, story.end(), isOrdinaryStep) - story.begin();
        if (const qsizetype start = startOfLatestHolds(story, i, end); start > i) {
            all.rows.append(collapsedStoryRow(story.sliced(i, start - i)));
            i = start;
        }
        for (; i <= end && i < story.size(); ++i) {
            if (story[i].step == StoryStep::Deleted || story[i].step == StoryStep::UsedLate)
                all.lastMistake = all.rows.size();
            all.rows.append(storyRowOf(story[i]));
        }
    }
    return all;
}

QList<StoryRow> abridgedStoryRows(const StoryRows& all, qsizetype most)
{
    const qsizetype size = all.rows.size();
    if (size <= most)
        return all.rows;
    const StoryRow omission { QStringLiteral("\u2026") };
    const qsizetype half = most / 2;
    if (all.lastMistake < 0 || all.lastMistake >= size - half)
        return QList { omission } + all.rows.last(most);
    const qsizetype first = std::max<qsizetype>(all.lastMistake + 1 - (most - half), 0);
    QList<StoryRow> rows = all.rows.sliced(first, all.lastMistake + 1 - first);
    if (first > 0)
        rows.prepend(omission);
    if (all.lastMistake + 1 < size - half)
        rows.append(omission);
    return rows + all.rows.last(half);
}

/// A watch does not name the field of a hash.
bool isStoryOfOneLock(const LockStory& story)
{
    StoryEvent first;
    return std::ranges::all_of(story, [&first](const StoryEvent& event) {
        const auto agrees = [](QByteArray& known, const QByteArray& next) {
            known = known.isEmpty() ? next : known;
            return next.isEmpty() || next == known;
        };
        return agrees(first.key, event.key) && agrees(first.field, event.field);
    });
}

/// Whether one client acquires the lock for another, as a producer does for the worker of its job.
bool isReleasedByOthers(const LockStory& story)
{
    QHash<QByteArray, QString> acquirers;
    return std::ranges::any_of(story, [&acquirers](const StoryEvent& event) {
        if (event.isTraced && event.step == StoryStep::Acquired)
            acquirers.insert(event.key, event.client);
        return event.isTraced && event.step == StoryStep::Released
            && acquirers.value(event.key, event.client) != event.client;
    });
}

/// An acquisition by another client soon after an expiry or a loss, and that ending; nulls if there is none. A
/// holder that has crashed looks the same as one that still works.
std::pair<const StoryEvent*, const StoryEvent*> latestTakeover(const LockStory& story)
{
    struct Hold {
        qint64 acquiredMs = 0;
        const StoryEvent* loss = nullptr;
    };
    QHash<std::pair<qint32, QByteArray>, Hold> holds;
    std::pair<const StoryEvent*, const StoryEvent*> latest;
    const bool isHandedOn = isReleasedByOthers(story);
    for (const StoryEvent& event : story) {
        Hold& hold = holds[{ event.database, event.key + event.field }];
        if (event.step == StoryStep::Expired || event.step == StoryStep::Lost || event.step == StoryStep::Deleted)
            hold.loss = &event;
        if (event.step != StoryStep::Acquired && event.step != StoryStep::Found)
            continue;
        const StoryEvent* loss = hold.loss;
        const QString& loser = !loss ? event.client : loss->step == StoryStep::Deleted ? loss->other : loss->client;
        if (loss && hold.acquiredMs > 0 && event.atMs - loss->atMs <= loss->atMs - hold.acquiredMs
            && (loser != event.client || isHandedOn) && knownRoleOf(event.key, FamilyId::None).role == LockRole::Mutex)
            latest = { &event, loss };
        hold = { event.atMs };
    }
    return latest;
}

} // namespace

QString storyEventText(const StoryEvent& event)
{
    QString text = storyStepText(event);
    if (event.untilMs > event.atMs)
        text = StoryText::tr("%1 until %2").arg(text, wallTimeText(event.untilMs));
    if (event.ttlMs > 0)
        text = StoryText::tr("%1, TTL %2").arg(text, measuredLengthText(event.ttlMs));
    if (!event.isCertain)
        text = StoryText::tr("%1 (inferred)").arg(text);
    if (event.overlapMs > 0)
        text = StoryText::tr("%1  <- overlap of %2").arg(text, measuredLengthText(event.overlapMs));
    return text;
}

QStringList storyLines(const LockStory& story, qsizetype most)
{
    QList<StoryRow> rows = abridgedStoryRows(storyRowsOf(story), most);
    const bool hasOneLock = isStoryOfOneLock(story);
    std::array<int, 3> widths {};
    for (StoryRow& row : rows) {
        if (hasOneLock)
            row[1].clear();
        for (size_t i = 0; i < widths.size(); ++i)
            widths[i] = std::max(widths[i], std::min(cellWidth(row[i]), widestStoryColumn));
    }
    QStringList lines;
    for (const StoryRow& row : std::as_const(rows)) {
        QString line;
        for (size_t i = 0; i < widths.size(); ++i) {
            if (widths[i] > 0)
                line += row[i] + QString(std::max(widths[i] - cellWidth(row[i]), 0) + 2, u' ');
        }
        lines += QString(line + row[3]).trimmed();
    }
    return lines;
}

QString doubleRunText(const LockStory& story)
{
    const auto longest = std::ranges::max_element(story, {}, &StoryEvent::overlapMs);
    if (longest != story.end() && longest->overlapMs > 0) {
        return StoryText::tr("The work may have run twice: %1 and %2 both relied on %3 for %4.")
            .arg(storyClientText(longest->client), storyClientText(longest->other), storyLockText(*longest),
                measuredLengthText(longest->overlapMs));
    }
    const auto [acquisition, loss] = latestTakeover(story);
    if (!acquisition)
        return {};
    return StoryText::tr("A hold of %1 ended without its holder's release at %2, and %3 then acquired the lock. If the "
                         "first holder was still working, the work may have run twice.")
        .arg(storyLockText(*loss), wallTimeText(loss->atMs), storyClientText(acquisition->client));
}

void writeStory(JsonWriter& json, const LockStory& story)
{
    const auto positive = [](qint64 value) { return value > 0 ? std::optional(value) : std::nullopt; };
    json.objects("events", story, [&](const StoryEvent& event) {
        json.timeField("at", event.atMs);
        json.timeField("until", positive(event.untilMs));
        if (event.key.isEmpty())
            json.fieldOrNull("key", {});
        else
            json.bytes("key", event.key);
        if (!event.field.isEmpty())
            json.bytes("field", event.field);
        json.field("db", event.database);
        json.field("event", storyStepName(event.step));
        json.fieldOrNull("client", event.client);
        json.fieldOrNull("other_client", event.other);
        json.field("count", event.count);
        json.field("several_clients", event.hasOtherClients);
        json.field("ttl_ms", positive(event.ttlMs));
        json.field("overlap_ms", positive(event.overlapMs));
        json.field("certain", event.isCertain);
    });
}

} // namespace lockscope
