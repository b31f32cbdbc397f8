// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/trendstrip.h"

#include "common/figure.h"
#include "common/selectedperiod.h"
#include "common/urgencytone.h"
#include "problemlines/rowfacts.h"
#include "trends/trendpaint.h"

#include <QHBoxLayout>
#include <QPainter>

namespace lockscope {

/// A title, a value, a note and a sparkline, in one line.
class TrendFigure final : public QWidget {
public:
    /// `member` selects the trend among the totals; null selects the acquisition rate.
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

    void setValue(const QString& value, Tone tone, const QString& note = {})
    {
        const QString caption = note.isEmpty() ? m_title : QString(m_title + u" \u00b7 " + note);
        if (value != m_value || note != m_note) {
            setAccessibleName(TrendStrip::tr("%1: %2").arg(caption, value));
            m_value = value;
            m_note = note;
            updateGeometry();
        }
        m_tone = tone;
        update();
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        return { fontMetrics().horizontalAdvance(m_title) + valueWidth() + noteWidth() + 2 * gap + chartWidth,
            fontMetrics().height() };
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        const int valueLeft = fontMetrics().horizontalAdvance(m_title) + gap;
        painter.setPen(colors.muted);
        painter.drawText(rect(), Qt::AlignVCenter, m_title);
        painter.drawText(rect().adjusted(valueLeft + valueWidth() + gap, 0, 0, 0), Qt::AlignVCenter, m_note);
        painter.setFont(valueFont());
        painter.setPen(m_tone == Tone::Neutral ? colors.text : colors.tone(m_tone));
        painter.drawText(rect().adjusted(valueLeft, 0, 0, 0), Qt::AlignVCenter, m_value);
        paintSparkline(painter, { sizeHint().width() - chartWidth, 1, chartWidth, height() - 3 }, m_trends.totalsSpan(),
            [this](qsizetype ago) { return secondAgo(ago); });
    }

private:
    static constexpr int gap = 6;
    static constexpr int chartWidth = 45;

    [[nodiscard]] std::pair<float, Tone> secondAgo(qsizetype ago) const
    {
        const auto& totals = m_trends.totals();
        if (size_t(ago) >= totals.size())
            return { -1, Tone::Neutral };
        if (!m_member)
            return { float(m_trends.activity().rate(1, ago).value_or(-1)), Tone::Info };
        const float value = totals[totals.size() - 1 - size_t(ago)].*m_member;
        const Tone worst = value > 0 ? urgencyTone(m_trends.activity().secondAgo(ago)->urgency) : Tone::Neutral;
        return { value, worst };
    }
    [[nodiscard]] QFont valueFont() const
    {
        QFont bold = font();
        bold.setBold(true);
        return bold;
    }
    [[nodiscard]] int valueWidth() const
    {
        const QFontMetrics metrics(valueFont());
        return std::max(metrics.horizontalAdvance(m_value), m_note.isEmpty() ? 2 * metrics.horizontalAdvance(u'0') : 0);
    }
    [[nodiscard]] int noteWidth() const { return m_note.isEmpty() ? 0 : fontMetrics().horizontalAdvance(m_note) + gap; }

    const QString m_title;
    const LockTrends& m_trends;
    float DeploymentSecond::*m_member;
    QString m_note;
    QString m_value;
    Tone m_tone = Tone::Neutral;
};

TrendStrip::TrendStrip(const LockTrends& trends, QWidget* parent)
    : QWidget(parent)
    , m_trends(trends)
    , m_problems(new TrendFigure("trendProblems", tr("Problems"), trends, &DeploymentSecond::problems, this))
    , m_blocked(new TrendFigure("trendBlocked", tr("Blocked clients"), trends, &DeploymentSecond::blocked, this))
    , m_rate(new TrendFigure("trendRate", tr("Acquisitions"), trends, nullptr, this))
{
    setAccessibleName(tr("Trends"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 12, 0);
    row->setSpacing(18);
    for (QWidget* figure : { m_problems, m_blocked, m_rate })
        row->addWidget(figure);
}

void TrendStrip::refresh(const ProblemTally& tally, bool isRateExact)
{
    const QString soFar = tally.state == ProblemTally::State::Incomplete ? tr("so far") : QString();
    m_problems->setValue(problemCountText(tally), urgencyTone(tally.worst), soFar);
    m_blocked->setValue(blockedCountText(tally), tally.blocked > 0 ? Tone::Danger : Tone::Neutral,
        tally.isBlockedExact ? soFar : QString());
    showRate(isRateExact);
}

void TrendStrip::showRate(bool isExact)
{
    const std::optional<double> rate = m_trends.activity().currentRate();
    const qint64 stoppedMs = m_trends.activity().quietSinceMs();
    const QString note
        = stoppedMs != 0 ? tr("none since %1").arg(wallSecondText(stoppedMs)) : quietGroupsText(m_trends);
    m_rate->setValue((rate && !isExact ? u"\u2265 " : u"") + acquisitionRateText(rate),
        note.isEmpty() ? Tone::Neutral : Tone::Warning, note);
}

} // namespace lockscope
