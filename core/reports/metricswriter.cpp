// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/metricswriter.h"

#include <algorithm>

namespace lockscope {

namespace {

QByteArray escapedLabel(QByteArray value)
{
    return value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
}

} // namespace

QByteArray metricsContentType(MetricsForm form)
{
    return form == MetricsForm::OpenMetrics ? "application/openmetrics-text; version=1.0.0; charset=utf-8"
                                            : "text/plain; version=0.0.4; charset=utf-8";
}

MetricsForm metricsFormFor(const QByteArray& accept)
{
    return accept.toLower().contains("application/openmetrics-text") ? MetricsForm::OpenMetrics
                                                                     : MetricsForm::Prometheus;
}

void MetricsWriter::begin(Kind kind, const char* name, const char* help)
{
    const QByteArray bare(name);
    const QByteArray sampleName = kind == Kind::Counter ? QByteArray(bare + "_total") : bare;
    const auto found = std::ranges::find(m_metrics, sampleName, &Metric::sampleName);
    m_current = found - m_metrics.begin();
    if (found != m_metrics.end())
        return;
    // OpenMetrics names a counter without its suffix, Prometheus with it.
    const QByteArray family = m_form == MetricsForm::OpenMetrics ? bare : sampleName;
    QByteArray text = "# TYPE " + family
        + (kind == Kind::Counter      ? " counter\n"
                : kind == Kind::Gauge ? " gauge\n"
                                      : " histogram\n");
    for (const char* unit : { "seconds", "bytes" }) {
        if (m_form == MetricsForm::OpenMetrics && family.endsWith(QByteArray('_' + QByteArray(unit))))
            text += "# UNIT " + family + ' ' + unit + '\n';
    }
    text += "# HELP " + family + ' ' + help + '\n';
    m_metrics.append({ sampleName, text });
}

void MetricsWriter::sample(double value, std::initializer_list<Label> labels)
{
    sample("", value, { labels.begin(), labels.size() });
}

void MetricsWriter::sample(const char* suffix, double value, std::span<const Label> labels)
{
    Metric& metric = m_metrics[m_current];
    metric.text += metric.sampleName + suffix;
    char before = '{';
    const auto write = [&metric, &before](const Label& label) {
        metric.text += before + QByteArray(label.name) + "=\"" + escapedLabel(label.value) + '"';
        before = ',';
    };
    if (!m_deployment.isEmpty())
        write({ "deployment", m_deployment });
    for (const Label& label : labels)
        write(label);
    if (before == ',')
        metric.text += '}';
    constexpr int digits = 15; // whole numbers up to there stay whole
    metric.text += ' ' + QByteArray::number(value, 'g', digits) + '\n';
}

QByteArray MetricsWriter::finish()
{
    QByteArray text;
    for (const Metric& metric : std::as_const(m_metrics))
        text += metric.text;
    m_metrics.clear();
    if (m_form == MetricsForm::OpenMetrics)
        text += "# EOF\n";
    return text;
}

} // namespace lockscope
