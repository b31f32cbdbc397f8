// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/accesscounts.h"

#include <algorithm>
#include <span>
#include <utility>

namespace lockscope {

namespace {

QByteArrayView hostOfAccess(const CountedAccess& access)
{
    const QByteArrayView address = access.address;
    const qsizetype colon = address.lastIndexOf(':');
    return access.isSeveralConnections || colon <= 0 || address.startsWith("unix:") ? address : address.first(colon);
}

} // namespace

void CountedAccess::add(const CountedAccess& more)
{
    firstUs = std::min(firstUs, more.firstUs);
    lastUs = std::max(lastUs, more.lastUs);
    for (size_t i = 0; i < outcomes.size(); ++i)
        outcomes[i] += more.outcomes[i];
}

void mergeAccessesByHost(std::vector<CountedAccess>& rows, size_t leastRows)
{
    for (size_t i = 0; i < rows.size(); ++i) {
        const QByteArray host = hostOfAccess(rows[i]).toByteArray();
        const auto isAlike = [&host, command = rows[i].command](const CountedAccess& row) {
            return row.command == command && hostOfAccess(row) == QByteArrayView(host);
        };
        const auto later = rows.begin() + qsizetype(i) + 1;
        if (size_t(std::count_if(later, rows.end(), isAlike)) + 1 < leastRows)
            continue;

        for (const CountedAccess& row : std::span(later, rows.end())) {
            if (isAlike(row))
                rows[i].add(row);
        }
        rows.erase(std::remove_if(later, rows.end(), isAlike), rows.end());
        rows[i].address = host;
        rows[i].isSeveralConnections = true;
    }
}

/// Prefers the row of the connection, then that of its host, and then that of all other clients. Returns the number of
/// rows if none fits.
size_t AccessCounts::rowOf(const CountedAccess& access) const
{
    const CountedAccess* best = nullptr;
    for (const CountedAccess& row : m_rows) {
        const bool covers = row.isSeveralConnections
            ? row.address.isEmpty() || QByteArrayView(row.address) == hostOfAccess(access)
            : row.address == access.address;
        if (covers && row.command == access.command && (!best || row.address.size() > best->address.size()))
            best = &row;
    }
    return best ? size_t(best - m_rows.data()) : m_rows.size();
}

bool AccessCounts::addToRow(const CountedAccess& access)
{
    const size_t row = rowOf(access);
    if (row < m_rows.size())
        m_rows[row].add(access);
    return row < m_rows.size();
}

bool AccessCounts::shareRow(const CountedAccess& one, const CountedAccess& other) const
{
    return one.command == other.command && (one.address == other.address || rowOf(one) == rowOf(other));
}

void AccessCounts::add(CountedAccess access, size_t mostRows)
{
    if (addToRow(access))
        return;
    if (m_rows.size() == mostRows) {
        mergeAccessesByHost(m_rows, 2);
        if (addToRow(access))
            return;
    }

    if (m_rows.size() >= mostRows) {
        access.address.clear();
        access.isSeveralConnections = true;
    }
    if (m_rows.size() >= 2 * mostRows) {
        access.command = QByteArrayLiteral("OTHER");
        if (addToRow(access))
            return;
    }
    m_rows.reserve(m_rows.size() + 1);
    m_rows.push_back(std::move(access));
}

void AccessCounts::revise(const CountedAccess& access, quint32 count, CommandOutcome from, CommandOutcome to)
{
    const size_t row = rowOf(access);
    if (row == m_rows.size())
        return;

    auto& outcomes = m_rows[row].outcomes;
    const quint32 moved = std::min(count, outcomes[size_t(from)]);
    outcomes[size_t(from)] -= moved;
    outcomes[size_t(to)] += moved;
}

void AccessCounts::correctToRefusal(qint64 atUs, const CountedAccess& retry)
{
    // A pool can send the retry on another connection.
    CountedAccess* best = nullptr;
    for (CountedAccess& row : m_rows) {
        const bool fits
            = row.outcomes[size_t(CommandOutcome::NoEffect)] > 0 && row.firstUs <= atUs && atUs <= row.lastUs;
        if (fits && (!best || row.address == retry.address))
            best = &row;
    }
    if (best) {
        --best->outcomes[size_t(CommandOutcome::NoEffect)];
        const bool isCertain = retry.outcomes[size_t(CommandOutcome::Refused)] > 0;
        ++best->outcomes[size_t(isCertain ? CommandOutcome::Refused : CommandOutcome::Unknown)];
    }
}

size_t AccessCounts::approximateBytes() const
{
    // A row can keep the address of a closed connection alive.
    constexpr size_t perAddress = 48;
    return m_rows.capacity() * (sizeof(CountedAccess) + perAddress);
}

} // namespace lockscope
