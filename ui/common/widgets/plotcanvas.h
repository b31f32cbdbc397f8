// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/plotscale.h"
#include "common/style/theme.h"

#include <QWidget>

#include <functional>
#include <optional>

namespace lockscope {

struct PlotAxis {
    struct Tick {
        double at = 0;
        QString label; ///< plain text of one or two lines
    };
    PlotScale scale {};
    std::vector<Tick> ticks {};
    std::optional<Tone> tone {}; ///< of the labels, which are muted by default; Neutral is the text color

    void addTicks(const std::vector<double>& values, const std::function<QString(double)>& label);
};

struct PlotCurve {
    QList<double> times {}; ///< ascending
    QList<double> values {}; ///< one for each time; NaN makes a gap
    Tone tone = Tone::Info;
    bool isDashed = false;
    bool isFilled = false;
    bool usesRightAxis = false;
};

/// A shaded time range behind the curves. Its name is omitted if it would overlap the previous name.
struct PlotBand {
    double from = 0;
    double until = 0;
    QString name;
};

/// A value with its confidence interval: a disc, or a cross for a failure.
struct PlotPoint {
    double at = 0;
    double value = 0;
    double halfWidth = 0; ///< 0: no interval
    bool isFailure = false;
};

struct PlotContent {
    PlotAxis bottom;
    PlotAxis left;
    std::optional<PlotAxis> right;
    std::vector<PlotCurve> curves;
    std::vector<PlotBand> bands;
    std::vector<PlotPoint> points;
};

/// Paints a plot in the colors of the current theme. It takes no input. GUI thread.
class PlotCanvas final : public QWidget {
public:
    /// `margins`: the least room around the axes, in pixels; it grows to fit the labels.
    PlotCanvas(const QMargins& margins, QWidget* parent);

    void setContent(PlotContent content);
    [[nodiscard]] const PlotContent& content() const { return m_content; }
    /// The rectangle between the axes.
    [[nodiscard]] QRect area() const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] QFont labelFont() const;

    const QMargins m_margins;
    PlotContent m_content;
};

} // namespace lockscope
