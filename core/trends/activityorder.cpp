// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activityorder.h"

#include <algorithm>
#include <list>
#include <tuple>
#include <vector>

namespace lockscope {

namespace {

struct RankedActivity {
    qsizetype row = 0;
    qsizetype before = 0;
    int news = 0;
    double load = 0;
    bool isPlaced = false;

    [[nodiscard]] bool isClearlyAbove(const RankedActivity& other) const
    {
        return news != other.news ? news > other.news : load > other.load * 1.15 + 0.005;
    }
};

/// Groups with many keys are all nearly idle by their busiest key, so the rate adds up to five points.
double activityLoadOf(const ActivityRow& row)
{
    constexpr double halfWeightRate = 10;
    const double rate = std::max(row.rate, 0.0);
    return std::max(row.busy, 0.0) + 0.05 * rate / (rate + halfWeightRate);
}

} // namespace

QList<LockPlace> orderActivityRows(QList<ActivityRow>& rows, const QList<LockPlace>& before)
{
    QHash<LockPlace, qsizetype> earlier;
    for (const LockPlace& place : before)
        earlier.insert(place, earlier.size());

    std::vector<RankedActivity> ranked;
    for (const ActivityRow& row : std::as_const(rows))
        ranked.push_back(
            { std::ssize(ranked), earlier.value(row.group.place, before.size()), row.newsRank(), activityLoadOf(row) });
    std::ranges::sort(ranked, [&rows](const RankedActivity& one, const RankedActivity& other) {
        return std::tie(other.news, other.load, rows.at(one.row).group.place)
            < std::tie(one.news, one.load, rows.at(other.row).group.place);
    });

    std::list<RankedActivity*> unplaced;
    for (RankedActivity& one : ranked)
        unplaced.push_back(&one);
    unplaced.sort([](const RankedActivity* one, const RankedActivity* other) { return one->before < other->before; });

    // Each place goes to the earliest row that no remaining row clearly exceeds.
    QList<ActivityRow> ordered;
    QList<LockPlace> places;
    for (const RankedActivity& best : ranked) {
        while (!best.isPlaced) {
            const auto next = std::ranges::find_if(
                unplaced, [&best](const RankedActivity* one) { return !best.isClearlyAbove(*one); });
            (*next)->isPlaced = true;
            ordered += rows.at((*next)->row);
            places += ordered.constLast().group.place;
            unplaced.erase(next);
        }
    }
    rows = ordered;
    return places;
}

} // namespace lockscope
