// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/metricspage.h"

#include "cli/options/option.h"

namespace lockscope::cli {

namespace {

constexpr auto auditLookInterval = 5s;
/// What began earlier has its outcome by now, or never will.
constexpr qint64 longestActMs = 10 * 60 * 1000;

} // namespace

Result<MetricsAddress> readMetricsAddress(const QString& typed)
{
    MetricsAddress address;
    const qsizetype colon = typed.lastIndexOf(QLatin1Char(':'));
    bool isNumber = false;
    address.port = typed.mid(colon + 1).toUShort(&isNumber);
    if (colon >= 0)
        address.host = typed.left(colon);
    if (address.host.startsWith(QLatin1Char('[')) && address.host.endsWith(QLatin1Char(']')))
        address.host = address.host.mid(1, address.host.size() - 2);
    else if (address.host.contains(QLatin1Char(':')))
        isNumber = false;
    if (!isNumber || address.host.isEmpty())
        return usage(Cli::tr("expected a port, such as 9717 or 0.0.0.0:9717"));
    return address;
}

MetricsPage::MetricsPage(const QList<RecordJob*>& jobs, const QString& auditFile)
    : m_server("/metrics",
        [this](const QByteArray& accept) -> PageServer::Page {
            const MetricsForm form = metricsFormFor(accept);
            MetricsWriter writer(form);
            for (const Source& source : std::as_const(m_sources))
                source.job->writeMetrics(writer, source.forcedEnds);
            return { metricsContentType(form), writer.finish() };
        })
    , m_book(auditFile)
    , m_forcedSinceMs(SystemClock::instance().wallNow().toMSecsSinceEpoch())
{
    for (const RecordJob* job : jobs)
        m_sources.append({ job });
    connect(&m_timer, &QTimer::timeout, this, &MetricsPage::look);
    m_timer.start(auditLookInterval);
}

Result<std::unique_ptr<MetricsPage>> MetricsPage::open(
    const MetricsAddress& address, const QList<RecordJob*>& jobs, const QString& auditFile)
{
    std::unique_ptr<MetricsPage> page(new MetricsPage(jobs, auditFile));
    if (const Status opened = page->m_server.listen(address.host, address.port); !opened)
        return fail(opened.error());
    return page;
}

void MetricsPage::look()
{
    AuditQuery query;
    query.sinceMs = m_forcedSinceMs;
    query.action = QString::fromLatin1(auditaction::forceRelease);
    query.outcome = QStringLiteral("released");
    m_book.entries(query, [this](const Result<QList<AuditEntry>>& entries) {
        if (!entries)
            return;
        const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
        m_forcedSinceMs = std::max(m_forcedSinceMs, nowMs - longestActMs);
        for (Source& source : m_sources)
            countForcedEnds(source, *entries);
    });
}

void MetricsPage::countForcedEnds(Source& source, const QList<AuditEntry>& entries)
{
    QSet<qint64> counted;
    for (const AuditEntry& entry : entries) {
        if (!source.job->concerns(entry) && !source.counted.contains(entry.id))
            continue;
        counted.insert(entry.id);
        source.forcedEnds += source.counted.contains(entry.id) ? 0 : 1;
    }
    source.counted = counted;
}

} // namespace lockscope::cli
