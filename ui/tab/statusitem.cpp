// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/statusitem.h"

#include "base/durationtext.h"
#include "base/text/plural.h"
#include "common/actionregistry.h"
#include "common/locktext.h"
#include "common/session.h"
#include "common/style/icons.h"
#include "common/style/shapepaint.h"
#include "common/widgets/plaintip.h"
#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "locks/status/listentext.h"
#include "locks/status/liststatus.h"
#include "locks/status/omissiontext.h"
#include "locks/status/scantext.h"

#include <QLocale>
#include <QMenu>
#include <QPainter>

namespace lockscope {

namespace {

constexpr int statusItemPadding = 7;
constexpr int statusItemIconSize = 14;
constexpr int statusItemArrowWidth = 14;
constexpr int statusItemTextLeft = statusItemPadding + statusItemIconSize + 5;

// Grouped with thin spaces, which no locale mistakes for a decimal mark.
QString scannedCountText(quint64 count)
{
    QString digits = QString::number(count);
    for (qsizetype at = digits.size() - 3; at > 0; at -= 3)
        digits.insert(at, QChar(0x2009));
    return digits;
}

QString scannedText(const Completeness& completeness)
{
    if (completeness.keysExpected > completeness.keysScanned)
        return StatusItem::tr("%1 of about %2 keys scanned", nullptr, pluralCount(completeness.keysExpected))
            .arg(scannedCountText(completeness.keysScanned), scannedCountText(completeness.keysExpected));
    return StatusItem::tr("%1 keys scanned", nullptr, pluralCount(completeness.keysScanned))
        .arg(scannedCountText(completeness.keysScanned));
}

QString scanSummaryText(const WatchStatus& status, SteadyTime now)
{
    const Completeness& completeness = status.completeness;
    if (completeness.pass == 0)
        return StatusItem::tr("no keys scanned yet");
    QStringList parts;
    if (const Error* hiding = status.hidingTrouble())
        parts += diagnose(*hiding).what;
    parts += QStringList { scannedText(completeness), StatusItem::tr("scan %1").arg(completeness.pass) };
    if (completeness.completedAt) {
        const auto age = std::chrono::duration_cast<Milliseconds>(now - *completeness.completedAt);
        parts += completeness.passRunning ? StatusItem::tr("last full scan %1 ago").arg(durationText(age))
                                          : StatusItem::tr("%1 ago").arg(durationText(age));
    }
    if (status.unreadable > 0)
        parts += StatusItem::tr("this user cannot read %1 of the keys").arg(scannedCountText(status.unreadable));
    if (!status.databasesLeftOut.isEmpty())
        parts += StatusItem::tr("%1 databases skipped", nullptr, pluralCount(status.databasesLeftOut.size()))
                     .arg(status.databasesLeftOut.size());
    if (!status.scan.replica.isEmpty())
        parts += status.memberCount() > 1 ? StatusItem::tr("on replicas")
                                          : StatusItem::tr("on replica %1").arg(status.scan.replica);
    else if (!status.scan.whyMaster.isEmpty())
        parts += StatusItem::tr("scanned on the master, not on a replica");
    if (status.listening == ListenMode::Tracking && !status.gapOpen)
        parts += StatusItem::tr(
            "updated live since the last scan; released locks cannot be distinguished from expired ones");
    if (status.gapOpen)
        parts += StatusItem::tr("changes made since %1 may be missing").arg(wallTimeText(status.gapSinceMs));
    return parts.join(QStringLiteral(", "));
}

QStringList eventCountTexts(const WatchStatus& status)
{
    const QLocale locale;
    const QString rate = locale.toString(status.eventsPerSecond, 'f', status.eventsPerSecond < 10 ? 1 : 0);
    QStringList lines { StatusItem::tr("Events: %1/s, %2 in total").arg(rate, locale.toString(status.eventsTotal)),
        StatusItem::tr("Events merged into a pending read: %1").arg(locale.toString(status.eventsMerged)) };
    if (status.eventsDeferred > 0)
        lines += StatusItem::tr("Events deferred to the next scan because of high traffic: %1")
                     .arg(locale.toString(status.eventsDeferred));
    return lines;
}

QString statusItemTip(const WatchStatus& status, const QString& user, SteadyTime now)
{
    QStringList lines;
    if (healthOf(status) == Health::Partial)
        lines += coverageOf(status).summary();
    lines += scanSummaryText(status, now);
    lines += omissionTexts(status, user);
    lines += sampledOutText(status);
    if (status.hasDroppedChanges)
        lines += droppedChangesSpot().message;
    lines += scanTexts(status);

    if (status.link == LinkState::Ready)
        lines += { listenText(status), listenReason(status) };
    if (status.error)
        lines += diagnose(*status.error).what;
    lines += blindSpotTexts(status);
    lines += eventCountTexts(status);

    lines.removeAll(QString());
    return plainTip(lines.join(u'\n'));
}

} // namespace

StatusItem::StatusItem(const Session& session, const ActionRegistry& registry, QWidget* parent)
    : QAbstractButton(parent)
    , m_session(session)
    , m_menu(new QMenu(this))
{
    setObjectName(QStringLiteral("statusItem"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    for (const ActionId id :
        { ActionId::Refresh, ActionId::DeepScan, ActionId::EnableNotifications, ActionId::PauseTable })
        m_menu->addAction(registry.action(id));

    connect(this, &QAbstractButton::clicked, this, &StatusItem::openMenu);
    connect(&session, &Session::statusChanged, this, &StatusItem::refresh);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (isVisible())
            refresh();
    });
    m_timer.start(std::chrono::seconds(1));
    refresh();
}

void StatusItem::setPaused(std::optional<qsizetype> pendingChanges)
{
    if (std::exchange(m_pendingChanges, pendingChanges) != pendingChanges)
        refresh();
}

void StatusItem::refresh()
{
    const SteadyTime now = SystemClock::instance().now();
    const ListStatus status = listStatusOf(m_session.status(), now);
    setToolTip(statusItemTip(m_session.status(), m_user, now));

    QStringList parts;
    if (m_pendingChanges)
        parts += tr("Paused · %Ln changes pending", nullptr, int(*m_pendingChanges));
    if (status.hasGap() || !m_pendingChanges)
        parts += status.text;

    m_tone = status.hasGap() || m_pendingChanges ? Tone::Warning : Tone::Positive;
    setText(parts.join(u" \u00b7 "));
    setAccessibleName(text());
}

void StatusItem::openMenu()
{
    const QSize size = m_menu->sizeHint();
    m_menu->popup(mapToGlobal(QPoint(width() - size.width(), -size.height())));
}

QSize StatusItem::sizeHint() const
{
    // The advance is rounded, and a text that lacks a fraction of a pixel is elided.
    return { statusItemTextLeft + fontMetrics().horizontalAdvance(text()) + 1 + statusItemArrowWidth
            + statusItemPadding,
        std::max(fontMetrics().height(), statusItemIconSize) + 6 };
}

// A long text must not widen a narrow window, but a short one is never elided.
QSize StatusItem::minimumSizeHint() const
{
    constexpr int widestWholeItem = 6; // in heights of a line
    return sizeHint().boundedTo({ widestWholeItem * fontMetrics().height(), QWIDGETSIZE_MAX });
}

void StatusItem::paintEvent(QPaintEvent*)
{
    const ThemeColors& colors = currentColors();
    const bool hasGap = m_tone == Tone::Warning;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(colors.link) : QPen(Qt::NoPen));
    painter.setBrush(hasGap ? QBrush(colors.warningGround) : QBrush());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);

    const QString icon = hasGap ? QStringLiteral("warning") : QStringLiteral("link-ready");
    painter.drawPixmap(statusItemPadding, (height() - statusItemIconSize) / 2,
        tintedPixmap(icon, colors.tone(m_tone), statusItemIconSize, devicePixelRatioF()));

    const QRect area = rect().adjusted(statusItemTextLeft, 0, -statusItemPadding - statusItemArrowWidth, 0);
    const QColor ink = hasGap ? colors.warning : colors.muted;
    // The arrow shows that a click opens the menu with Pause.
    paintChevron(painter, QRect(area.right() + 3, 0, statusItemArrowWidth, height()), Qt::DownArrow, ink);
    painter.setPen(ink);
    painter.drawText(area, Qt::AlignVCenter, fontMetrics().elidedText(text(), Qt::ElideRight, area.width()));
}

} // namespace lockscope
