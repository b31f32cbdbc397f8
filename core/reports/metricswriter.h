// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QList>

#include <initializer_list>
#include <span>

namespace lockscope {

/// The two forms in which monitoring systems read figures: OpenMetrics 1.0, and the older text of Prometheus 0.0.4.
enum class MetricsForm : quint8 { OpenMetrics, Prometheus };
/// The HTTP content type of a form.
[[nodiscard]] QByteArray metricsContentType(MetricsForm form);
/// What a request with this header `Accept` gets.
[[nodiscard]] MetricsForm metricsFormFor(const QByteArray& accept);

/// Writes metrics in one of these formats. A metric that is begun again is continued, so that its header appears once
/// and its samples stay together, as both formats require.
class MetricsWriter {
public:
    enum class Kind : quint8 { Gauge, Counter, Histogram };
    struct Label {
        const char* name;
        QByteArray value; ///< UTF-8, escaped here
    };

    explicit MetricsWriter(MetricsForm form)
        : m_form(form)
    {
    }
    /// Adds the label `deployment` to all following samples; empty: no label.
    void setDeployment(const QString& name) { m_deployment = name.toUtf8(); }
    /// A gauge's name may end in its unit (`_seconds`, `_bytes`); a counter's is given without `_total`.
    void begin(Kind kind, const char* name, const char* help);
    /// Of the metric that was begun last; finite.
    void sample(double value, std::initializer_list<Label> labels = {});
    /// One series of the histogram that was begun last; `suffix` is `_bucket`, `_sum` or `_count`.
    void sample(const char* suffix, double value, std::span<const Label> labels);
    /// All of it, and its end.
    [[nodiscard]] QByteArray finish();

private:
    struct Metric {
        QByteArray sampleName;
        QByteArray text;
    };

    const MetricsForm m_form;
    QList<Metric> m_metrics;
    qsizetype m_current = 0;
    QByteArray m_deployment;
};

} // namespace lockscope
