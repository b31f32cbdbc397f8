// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/plotcanvas.h"

#include <QTest>

#include <cmath>
#include <limits>

namespace lockscope {

class PlotCanvasTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void ticksAreRoundAndInRange();
    void aGapStaysEmpty();
    void aLongCurveKeepsItsPeaks();
    void wideLabelsGetRoom();
};

namespace {

/// Whether anything is painted within two pixels of a position, given as fractions of the axes.
bool isPaintedAt(PlotCanvas& canvas, double x, double y)
{
    const QImage image = canvas.grab().toImage();
    const QRect area = canvas.area();
    const QPoint center(area.left() + int(x * area.width()), area.bottom() - int(y * area.height()));
    for (int i = 0; i < 25; ++i) {
        if (image.pixelColor(center + QPoint(i % 5 - 2, i / 5 - 2)) != currentColors().base)
            return true;
    }
    return false;
}

} // namespace

void PlotCanvasTest::ticksAreRoundAndInRange()
{
    using Ticks = std::vector<double>;
    QCOMPARE((PlotScale { 0, 1120 }.ticks(4)), (Ticks { 0, 250, 500, 750, 1000 }));
    QCOMPARE((PlotScale { 0, 10 }.ticks(5)), (Ticks { 0, 2, 4, 6, 8, 10 }));
    QCOMPARE((PlotScale { 1, 1000, true }.ticks(5)), (Ticks { 1, 10, 100, 1000 }));
    QCOMPARE((PlotScale { 0.001, 1, true }.ticks(5).size()), 4U);
    QCOMPARE((PlotScale { 61, 190 }.multiplesOf(60)), (Ticks { 120, 180 }));
    QVERIFY((PlotScale { 5, 5 }.ticks(4).empty()));
    QVERIFY((PlotScale { 0, std::numeric_limits<double>::infinity() }.ticks(4).empty()));
    QCOMPARE((PlotScale { 1, 100, true }.fraction(10)), 0.5);
    QCOMPARE((PlotScale { 1, 100, true }.fraction(0)), 0.0);
}

void PlotCanvasTest::aGapStaysEmpty()
{
    PlotCanvas canvas({}, nullptr);
    canvas.resize(400, 200);
    PlotContent plot;
    plot.curves.push_back(
        { .times = { 0, 0.3, 0.5, 0.7, 1 }, .values = { 0.8, 0.8, std::nan(""), 0.8, 0.8 }, .isFilled = true });
    canvas.setContent(plot);
    for (const double y : { 0.4, 0.8 }) {
        QVERIFY(isPaintedAt(canvas, 0.2, y));
        QVERIFY(!isPaintedAt(canvas, 0.5, y));
        QVERIFY(isPaintedAt(canvas, 0.8, y));
    }
}

void PlotCanvasTest::aLongCurveKeepsItsPeaks()
{
    constexpr int count = 100'000;
    PlotCurve curve;
    for (int i = 0; i < count; ++i) {
        curve.times.append(double(i) / count);
        curve.values.append(i == count / 2 + 7 ? 0.95 : i == count / 2 + 8 ? 0.05 : 0.5);
    }
    PlotCanvas canvas({}, nullptr);
    canvas.resize(400, 200);
    PlotContent plot;
    plot.curves.push_back(curve);
    canvas.setContent(plot);
    QVERIFY(isPaintedAt(canvas, 0.5, 0.9) && isPaintedAt(canvas, 0.5, 0.1));
    QVERIFY(!isPaintedAt(canvas, 0.4, 0.9) && !isPaintedAt(canvas, 0.6, 0.1));
}

void PlotCanvasTest::wideLabelsGetRoom()
{
    PlotCanvas canvas({ 20, 0, 0, 0 }, nullptr);
    canvas.resize(400, 200);
    QCOMPARE(canvas.area().left(), 20);
    PlotContent plot;
    plot.left.ticks.push_back({ 0.5, QStringLiteral("1,000,000,000") });
    canvas.setContent(plot);
    QVERIFY(canvas.area().left() > 50);
}

} // namespace lockscope

QTEST_MAIN(lockscope::PlotCanvasTest)
#include "tst_plotcanvas.moc"
