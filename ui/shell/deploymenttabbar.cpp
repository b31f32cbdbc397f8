// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/deploymenttabbar.h"

#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/plaintip.h"

#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr int tabIconSize = 16;
constexpr int tabHeight = 32;
constexpr int longestTabName = 180; // pixels
constexpr int tabStripeHeight = 3;

/// The right end of a tab: the problem count, or else a sign of firing alerts, and the close button.
class TabTail final : public QWidget {
public:
    explicit TabTail(QWidget* parent)
        : QWidget(parent)
        , alerts(new Badge(this))
        , closer(new QToolButton(this))
    {
        alerts->setObjectName(QStringLiteral("tabAlerts"));
        alerts->hide();
        closer->setObjectName(QStringLiteral("tabClose"));
        closer->setIcon(themedIcon(QStringLiteral("close")));
        closer->setIconSize({ 12, 12 });
        closer->setAutoRaise(true);
        closer->setFocusPolicy(Qt::NoFocus);
        closer->setToolTip(DeploymentTabBar::tr("Close tab"));
        closer->setAccessibleName(closer->toolTip());
        addParts(flushLayout<QHBoxLayout>(this, 2), { alerts, closer });
        adjustSize();
    }

    Badge* alerts;
    QToolButton* closer;
    TabSummary summary;
};

TabTail* tailOfTab(const QTabBar& bar, int index)
{
    return static_cast<TabTail*>(bar.tabButton(index, QTabBar::RightSide));
}

} // namespace

DeploymentTabBar::DeploymentTabBar(QWidget* parent)
    : QTabBar(parent)
{
    setAccessibleName(tr("Deployments"));
    setDocumentMode(true);
    setDrawBase(false);
    setExpanding(false);
    setElideMode(Qt::ElideNone); // the environment must stay readable, so many tabs scroll instead
    setUsesScrollButtons(true);
    setFocusPolicy(Qt::TabFocus);
    addTab(tr("Overview"));
}

int DeploymentTabBar::addDeployment()
{
    const int index = addTab(QString());
    auto* tail = new TabTail(this);
    setTabButton(index, RightSide, tail);
    connect(tail->closer, &QToolButton::clicked, this, [this, tail] {
        for (int i = 1; i < count(); ++i) {
            if (tailOfTab(*this, i) == tail)
                return Q_EMIT tabCloseRequested(i);
        }
    });
    return index;
}

void DeploymentTabBar::setSummary(int index, const TabSummary& summary)
{
    TabTail* tail = tailOfTab(*this, index);
    TabSummary shown = summary;
    // This changes with every frame, and the bar does not show it.
    shown.locks = std::nullopt;
    if (std::exchange(tail->summary, shown) == shown && !tabText(index).isEmpty())
        return;
    const qsizetype alerts = summary.alerts.value_or(0);
    // The only number on a tab is that of its problems.
    if (summary.hasLostLock)
        tail->alerts->setState(Tone::Danger, QStringLiteral("danger"), tr("Lock lost"));
    else if (summary.tally.problems > 0)
        tail->alerts->setState(
            urgencyTone(summary.tally.worst), QStringLiteral("warning"), problemCountText(summary.tally));
    else if (summary.tally.quietSinceMs != 0 && alerts == 0)
        tail->alerts->setState(Tone::Warning, QStringLiteral("warning"), tr("Quiet"));
    else
        tail->alerts->setState(summary.alertTone(), QStringLiteral("notifications"), tr("Alert"));
    tail->alerts->setVisible(
        alerts > 0 || summary.tally.problems > 0 || summary.hasLostLock || summary.tally.quietSinceMs != 0);
    tail->resize(tail->layout()->sizeHint());
    const HealthLook look = healthLook(summary.health);
    setTabIcon(index, tintedPixmap(look.icon, currentColors().tone(look.tone), tabIconSize, devicePixelRatioF()));
    QString text = fontMetrics().elidedText(summary.name, Qt::ElideMiddle, longestTabName);
    if (const QString word = environmentWord(summary.environment); !word.isEmpty())
        text += QStringLiteral(" · ") + word;
    QStringList facts { summary.name, summary.address, look.text };
    if (summary.tally.state != ProblemTally::State::Unknown)
        facts += tallySentence(summary.tally);
    if (alerts > 0)
        facts += tr("%Ln alerts", nullptr, int(alerts));
    facts.removeAll(QString());
    setTabToolTip(index, plainTip(facts.join(u'\n')));
    setAccessibleTabName(index, text + QStringLiteral(", ") + facts.sliced(1).join(QStringLiteral(", ")));
    setTabText(index, text.replace(u'&', QStringLiteral("&&")));
}

void DeploymentTabBar::paintEvent(QPaintEvent* event)
{
    QTabBar::paintEvent(event);
    QPainter painter(this);
    for (int i = 1; i < count(); ++i) {
        const TabTail* tail = tailOfTab(*this, i);
        const QColor color = tail ? environmentColor(tail->summary.environment) : QColor();
        const QRect tab = tabRect(i).adjusted(1, 0, -1, 0);
        if (color.isValid())
            painter.fillRect(tab.x(), tab.y(), tab.width(), tabStripeHeight, color);
    }
}

void DeploymentTabBar::changeEvent(QEvent* event)
{
    QTabBar::changeEvent(event);
    for (int i = 1; event->type() == QEvent::PaletteChange && i < count(); ++i)
        setSummary(i, std::exchange(tailOfTab(*this, i)->summary, {}));
}

void DeploymentTabBar::mouseReleaseEvent(QMouseEvent* event)
{
    const int index = tabAt(event->position().toPoint());
    if (event->button() == Qt::MiddleButton && index > 0)
        Q_EMIT tabCloseRequested(index);
    else
        QTabBar::mouseReleaseEvent(event);
}

QSize DeploymentTabBar::tabSizeHint(int index) const
{
    const QSize hint = QTabBar::tabSizeHint(index);
    return { hint.width(), std::max(tabHeight, fontMetrics().height() + 14) };
}

QSize DeploymentTabBar::minimumTabSizeHint(int index) const { return tabSizeHint(index); }

} // namespace lockscope
