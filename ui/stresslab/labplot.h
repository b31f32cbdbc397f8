// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <QStringList>
#include <QWidget>

class QLabel;

namespace lockscope {

class PlotCanvas;

/// One figure of a run over its time: a title, the present value, one or two curves, and the faults as shaded bands.
class LabPlot final : public QWidget {
    Q_OBJECT
public:
    enum class Scale : quint8 {
        Linear,
        TwoLinear, ///< the second curve has an axis of its own, on the right
        Logarithmic,
    };
    /// A curve, in seconds since the start of the load; NaN makes a hole.
    struct Curve {
        QVector<double> times;
        QVector<double> values;
    };
    /// `curves`: what each curve is called in the legend; with one there is none.
    LabPlot(
        const QString& title, const QString& tip, Scale scale, const QStringList& curves, QWidget* parent = nullptr);

    /// `value`: what stands beside the title. `seconds`: the time axis ends there.
    void draw(
        const std::vector<Curve>& curves, const std::vector<FaultMark>& faults, double seconds, const QString& value);
    void clear();
    [[nodiscard]] int shownBands() const;
    [[nodiscard]] QSize sizeHint() const override { return { 300, 176 }; }

protected:
    void changeEvent(QEvent* event) override;

private:
    void showLegend();

    const Scale m_scale;
    const QStringList m_curves;
    QLabel* m_value;
    QList<QLabel*> m_legend;
    PlotCanvas* m_plot;
};

} // namespace lockscope
