// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/trendstrip.h"

#include "common/figure.h"
#include "common/style/stylemetrics.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "trends/activitytext.h"
#include "trends/trendpaint.h"

#include <QHBoxLayout>
#include <QPainter>

namespace lockscope {

/// A title, a sparkline and a value, in one line.
class TrendFigure final : public QWidget {
public:
    /// `member` selects the trend among the totals.
    TrendFigure(
        const char* name, QString title, const LockTrends& trends, float DeploymentSecond::*member, QWidget* parent)
        : QWidget(parent)
        , m_title(std::move(title))
        , m_trends(trends)
        , m_member(member)
    {
        setObjectName(QString::fromLatin1(name));
        setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    }

    void setValue(const QString& value, Tone tone)
    {
        if (std::exchange(m_value, value) != value) {
            setAccessibleName(TrendStrip::tr("%1: %2").arg(m_title, value));
            updateGeometry();
        }
        m_tone = tone;
        update();
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        return { fontMetrics().horizontalAdvance(m_title) + valueWidth() + 2 * gap + chartWidth,
            fontMetrics().height() };
    }

    /// Without the sparkline.
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint() - QSize(chartWidth + gap, 0); }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setPen(colors.muted);
        painter.drawText(rect(), Qt::AlignVCenter, m_title);

        const int chartLeft = fontMetrics().horizontalAdvance(m_title) + gap;
        const bool hasChart = width() >= sizeHint().width();
        if (hasChart) {
            painter.fillRect(chartLeft, height() - 3, chartWidth, 1, colors.border); // the time not yet observed
            paintSparkline(painter, { chartLeft, 1, chartWidth, height() - 3 }, m_trends.totalsSpan(),
                [this](qsizetype ago) { return secondAgo(ago); });
        }

        painter.setFont(valueFont());
        painter.setPen(m_tone == Tone::Neutral ? colors.text : colors.tone(m_tone));
        painter.drawText(
            rect().adjusted(chartLeft + (hasChart ? chartWidth + gap : 0), 0, 0, 0), Qt::AlignVCenter, m_value);
    }

private:
    static constexpr int gap = 6;
    static constexpr int chartWidth = 45;

    [[nodiscard]] std::pair<float, Tone> secondAgo(qsizetype ago) const
    {
        const auto& totals = m_trends.totals();
        if (size_t(ago) >= totals.size())
            return { -1, Tone::Neutral };
        const DeploymentSecond& second = totals[totals.size() - 1 - size_t(ago)];
        if (m_member == &DeploymentSecond::acquisitions)
            return { second.acquisitions, Tone::Info };
        return { second.waiting, urgencyTone(second.worst) };
    }
    [[nodiscard]] QFont valueFont() const { return boldFont(font()); }
    [[nodiscard]] int valueWidth() const
    {
        const QFontMetrics metrics(valueFont());
        // The least width keeps the toolbar still while small numbers change.
        return std::max(metrics.horizontalAdvance(m_value), metrics.horizontalAdvance(QStringLiteral("00.0")));
    }

    const QString m_title;
    const LockTrends& m_trends;
    float DeploymentSecond::*m_member;
    QString m_value;
    Tone m_tone = Tone::Neutral;
};

TrendStrip::TrendStrip(const LockTrends& trends, QWidget* parent)
    : QWidget(parent)
    , m_trends(trends)
    , m_rate(new TrendFigure("trendRate", tr("Acquired"), trends, &DeploymentSecond::acquisitions, this))
    , m_waiting(new TrendFigure("trendBlocked", tr("Waiting"), trends, &DeploymentSecond::waiting, this))
{
    setAccessibleName(tr("Trends"));
    m_rate->setToolTip(tr("The rate at which clients acquire locks"));
    m_waiting->setToolTip(
        tr("The clients that are known to wait. A dash means unknown, because clients that poll leave no sign."));

    auto* row = paddedLayout<QHBoxLayout>(this, { controlSpacing, 0, tightMargin, 0 }, 14);
    addParts(row, { m_rate, m_waiting });
}

void TrendStrip::refresh(const ProblemTally& tally, bool isRateExact)
{
    const std::optional<double> rate = m_trends.currentRate();
    const bool hasStopped = m_trends.quietSinceMs() != 0;
    const bool isKnown = isRateExact || rate.value_or(0) > 0; // "at least none" says nothing
    m_rate->setValue((isKnown && !isRateExact ? u"\u2265 " : u"") + acquisitionRateText(isKnown ? rate : std::nullopt),
        hasStopped ? Tone::Warning : Tone::Neutral);
    m_waiting->setValue(
        waitingClientsText(m_trends.waitingClients(tally)), tally.blocked > 0 ? Tone::Danger : Tone::Neutral);
}

} // namespace lockscope
