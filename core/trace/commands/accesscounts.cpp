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
    openAttempts += more.openAttempts;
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

/// Prefers the row of the connection, then that of its host, and then that of all other clients.
bool AccessCounts::addToRow(const CountedAccess& access)
{
    CountedAccess* best = nullptr;
    for (CountedAccess& row : m_rows) {
        const bool covers = row.isSeveralConnections
            ? row.address.isEmpty() || QByteArrayView(row.address) == hostOfAccess(access)
            : row.address == access.address;
        if (covers && row.command == access.command && (!best || row.address.size() > best->address.size()))
            best = &row;
    }
    if (best)
        best->add(access);
    return best != nullptr;
}

void AccessCounts::add(CountedAccess access, size_t mostRows)
{
    if (access.openAttempts > 0 && m_firstOpenUs == 0)
        m_firstOpenUs = access.firstUs;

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

void AccessCounts::refuseOpenAttempts(qint64 heldSinceUs)
{
    if (m_firstOpenUs < heldSinceUs)
        return abandonOpenAttempts();

    for (CountedAccess& row : m_rows) {
        row.outcomes[size_t(CommandOutcome::Unknown)] -= row.openAttempts;
        row.outcomes[size_t(CommandOutcome::Refused)] += row.openAttempts;
    }
    abandonOpenAttempts();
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

void AccessCounts::abandonOpenAttempts()
{
    if (std::exchange(m_firstOpenUs, 0) == 0)
        return;
    for (CountedAccess& row : m_rows)
        row.openAttempts = 0;
}

size_t AccessCounts::approximateBytes() const
{
    // A row can keep the address of a closed connection alive.
    constexpr size_t perAddress = 48;
    return m_rows.capacity() * (sizeof(CountedAccess) + perAddress);
}

} // namespace lockscope
