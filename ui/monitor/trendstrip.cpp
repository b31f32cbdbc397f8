// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/trendstrip.h"

#include "common/figure.h"
#include "common/selectedperiod.h"
#include "common/urgencytone.h"
#include "monitor/trendpaint.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLocale>
#include <QPainter>
#include <QToolButton>

namespace lockscope {

/// A title above a large value, with a sparkline beside the value.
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
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }

    void setValue(const QString& value, Tone tone, const QString& note = {})
    {
        const QString caption = note.isEmpty() ? m_title : QString(m_title + u" \u00b7 " + note);
        if (value != m_value || caption != m_caption)
            setAccessibleName(TrendStrip::tr("%1: %2").arg(caption, value));
        m_value = value;
        m_caption = caption;
        m_tone = tone;
        update();
    }

    [[nodiscard]] QSize sizeHint() const override
    {
        return { 0, fontMetrics().height() + QFontMetrics(valueFont()).height() };
    }

protected:
    void paintEvent(QPaintEvent*) override
    {
        constexpr int widestSparkline = 150;
        constexpr int narrowestSparkline = 30;
        const ThemeColors& colors = currentColors();
        QPainter painter(this);
        painter.setPen(colors.tone(m_tone));
        painter.drawText(
            rect(), Qt::AlignLeft | Qt::AlignTop, fontMetrics().elidedText(m_caption, Qt::ElideRight, width()));
        const QRect line = rect().adjusted(0, fontMetrics().height(), 0, 0);
        painter.setFont(valueFont());
        painter.setPen(m_tone == Tone::Neutral ? colors.text : colors.tone(m_tone));
        const QFontMetrics metrics = painter.fontMetrics();
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter, metrics.elidedText(m_value, Qt::ElideRight, width()));
        const int left = std::max(metrics.horizontalAdvance(m_value), 5 * metrics.horizontalAdvance(u'0')) + 8;
        const QRect chart(left, line.y() + 3, std::min(width() - left, widestSparkline), line.height() - 6);
        if (chart.width() < narrowestSparkline)
            return;
        // Blue means healthy, which a problem that has ended was not.
        const bool countsTrouble = m_member && m_member != &DeploymentSecond::held;
        const QColor color = m_tone != Tone::Neutral ? colors.tone(m_tone) : countsTrouble ? colors.muted : colors.info;
        if (!m_member)
            return paintRateSparkline(painter, chart, m_trends.totalsSpan(), color, m_trends.activity());
        paintSparkline(painter, chart, m_trends.totalsSpan(), color, [this](qsizetype ago) {
            const auto& totals = m_trends.totals();
            return size_t(ago) < totals.size() ? totals[totals.size() - 1 - size_t(ago)].*m_member : -1;
        });
    }

private:
    [[nodiscard]] QFont valueFont() const
    {
        QFont large = font();
        large.setBold(true);
        large.setPointSizeF(large.pointSizeF() * 1.5);
        return large;
    }

    const QString m_title;
    const LockTrends& m_trends;
    float DeploymentSecond::*m_member;
    QString m_caption;
    QString m_value;
    Tone m_tone = Tone::Neutral;
};

TrendStrip::TrendStrip(const LockTrends& trends, QAction* groupsAction, QWidget* parent)
    : QWidget(parent)
    , m_trends(trends)
    , m_problems(new TrendFigure("trendProblems", tr("Problems"), trends, &DeploymentSecond::problems, this))
    , m_blocked(new TrendFigure("trendBlocked", tr("Blocked clients"), trends, &DeploymentSecond::blocked, this))
    , m_held(new TrendFigure("trendHeld", tr("Locks held"), trends, &DeploymentSecond::held, this))
    , m_rate(new TrendFigure("trendRate", tr("Acquisitions"), trends, nullptr, this))
{
    setAccessibleName(tr("Trends"));
    auto* groups = new QToolButton(this);
    groups->setObjectName(QStringLiteral("groupTrendsButton"));
    groups->setDefaultAction(groupsAction);
    groups->setAutoRaise(true);
    groups->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 4, 8, 5);
    row->setSpacing(16);
    for (QWidget* figure : { m_problems, m_blocked, m_held })
        row->addWidget(figure, 4);
    row->addWidget(m_rate, 5);
    row->addWidget(groups);
}

void TrendStrip::refresh(const ProblemTally& tally, const WatchStatus& status, bool isRateExact)
{
    const QString soFar = tally.state == ProblemTally::State::Incomplete ? tr("so far") : QString();
    m_problems->setValue(problemCountText(tally), urgencyTone(tally.worst), soFar);
    m_blocked->setValue(blockedCountText(tally), tally.blocked > 0 ? Tone::Danger : Tone::Neutral, soFar);
    const Health health = healthOf(status);
    m_held->setValue(isCurrent(health) ? QLocale().toString(status.locks) : unknownFigure(), Tone::Neutral,
        isCurrent(health) && health != Health::Live ? tr("so far") : QString());
    showRate(isRateExact);
}

void TrendStrip::showRate(bool isExact)
{
    const std::optional<double> rate = m_trends.activity().currentRate();
    const qint64 stoppedMs = m_trends.activity().quietSinceMs();
    const qsizetype quiet = m_trends.quietGroupCount();
    const QString note = stoppedMs != 0 ? tr("none since %1").arg(wallSecondText(stoppedMs))
        : quiet > 0                     ? tr("%Ln groups are quiet", nullptr, int(quiet))
                                        : QString();
    m_rate->setValue((rate && !isExact ? u"\u2265 " : u"") + acquisitionRateText(rate),
        note.isEmpty() ? Tone::Neutral : Tone::Warning, note);
}

void TrendStrip::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.fillRect(rect(), currentColors().base);
    painter.fillRect(0, height() - 1, width(), 1, currentColors().border);
}

} // namespace lockscope
