// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labfigures.h"

#include "common/figure.h"
#include "common/livetext.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/wraplayout.h"
#include "stresslab/labtext.h"

#include <QLabel>
#include <QLocale>

namespace lockscope {

namespace {

QString latencyPair(qint64 p50, qint64 p99)
{
    return lengthText(p50 * 1000) + QStringLiteral(" / ") + lengthText(p99 * 1000);
}

} // namespace

LabFigures::LabFigures(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Run metrics"));
    const std::array<QString, figureCount> names { tr("Sections"), tr("Sections/s"), tr("Acquire p50 / p99"),
        tr("Wait p50 / p99"), tr("Attempts/section"), tr("Leases lost"), tr("Fairness"), tr("Orphans"),
        tr("Errors / unknown") };
    const std::array<QString, figureCount> tips { tr("Critical sections entered"),
        tr("During a run, this value covers the last second. Afterward, it covers the whole run"),
        tr("Median and p99 latency of successful acquisition attempts"), tr("Total time spent waiting for a lock"),
        tr("Acquisition attempts per critical section; the minimum is 1"),
        tr("Locks that were lost before their holder released them"),
        tr("Jain's fairness index, based on the number of critical sections per client; 1 means that all clients had "
           "an equal share"),
        tr("Locks left behind by clients that crashed or never received a reply"),
        tr("Number of failed commands / number of writes whose outcome is unknown because the reply was lost") };
    auto* layout = new WrapLayout(this, { 18, 6 });
    layout->setContentsMargins(0, tightMargin, 0, tightMargin);
    for (size_t i = 0; i < figureCount; ++i) {
        QLabel* name = mutedLabel(names[i]);
        scaleFont(name, 0.88);
        m_values[i] = new QLabel;
        QFont large = font();
        large.setPointSizeF(large.pointSizeF() * 1.12);
        large.setWeight(QFont::DemiBold);
        m_values[i]->setFont(large);
        m_values[i]->setAccessibleName(names[i]);
        m_values[i]->setTextInteractionFlags(Qt::TextSelectableByMouse);
        for (QLabel* label : { name, m_values[i] })
            label->setToolTip(tips[i]);
        auto* cell = new QWidget;
        addParts(flushLayout<QVBoxLayout>(cell, 1), { name, m_values[i] });
        layout->addWidget(cell);
    }
    clear();
}

void LabFigures::clear()
{
    for (QLabel* value : m_values)
        value->setText(unknownFigure());
}

QString LabFigures::value(Figure figure) const { return m_values[figure]->text(); }

void LabFigures::set(Figure figure, const QString& text) { setLiveText(m_values[figure], text); }

void LabFigures::showCounters(const StressCounters& counters, const OracleCounts& oracle)
{
    const QLocale locale;
    set(Sections, countText(double(counters.sections)));
    set(Attempts,
        counters.sections == 0 ? unknownFigure()
                               : locale.toString(double(counters.attempts) / double(counters.sections), 'f', 2));
    set(Lost, countText(double(counters.lost)));
    set(Orphans, countText(double(oracle.orphans)));
    set(Errors, countText(double(counters.errors)) + QStringLiteral(" / ") + countText(double(counters.indeterminate)));
}

void LabFigures::showLatencies(const LatencySummary& acquire, const LatencySummary& wait)
{
    const QString dash = unknownFigure();
    set(Acquire, acquire.count == 0 ? dash : latencyPair(acquire.p50, acquire.p99));
    set(Wait, wait.count == 0 ? dash : latencyPair(wait.p50, wait.p99));
}

void LabFigures::show(const StressProgress& progress)
{
    showCounters(progress.counters, progress.oracle);
    showLatencies(progress.acquire, progress.wait);
    set(Rate, countText(progress.sectionsPerSecond));
    set(Fairness, unknownFigure());
}

void LabFigures::show(const StressReport& report)
{
    showCounters(report.counters, report.oracle);
    showLatencies(LatencySummary::of(report.acquire), LatencySummary::of(report.wait));
    set(Rate, countText(report.sectionsPerSecond()));
    set(Fairness, report.counters.sections > 0 ? QLocale().toString(report.fairness, 'f', 3) : unknownFigure());
}

} // namespace lockscope
