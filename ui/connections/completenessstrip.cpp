// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/completenessstrip.h"

#include "base/durationtext.h"
#include "base/text/plural.h"
#include "common/locktext.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/plaintip.h"
#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "locks/status/listentext.h"
#include "locks/status/omissiontext.h"
#include "locks/status/scantext.h"

#include <QLabel>
#include <QProgressBar>
#include <QTimer>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr int scanProgressSteps = 1000;
constexpr int progressWidth = 80;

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
        return CompletenessStrip::tr("%1 of about %2 keys scanned", nullptr, pluralCount(completeness.keysExpected))
            .arg(scannedCountText(completeness.keysScanned), scannedCountText(completeness.keysExpected));
    return CompletenessStrip::tr("%1 keys scanned", nullptr, pluralCount(completeness.keysScanned))
        .arg(scannedCountText(completeness.keysScanned));
}

} // namespace

QString completenessText(const WatchStatus& status, SteadyTime now)
{
    const Completeness& completeness = status.completeness;
    if (completeness.pass == 0)
        return CompletenessStrip::tr("no keys scanned yet");
    QStringList parts;
    if (const Error* hiding = status.hidingTrouble())
        parts += diagnose(*hiding).what;
    parts += QStringList { scannedText(completeness), CompletenessStrip::tr("scan %1").arg(completeness.pass) };
    if (completeness.completedAt) {
        const auto age = std::chrono::duration_cast<Milliseconds>(now - *completeness.completedAt);
        parts += completeness.passRunning ? CompletenessStrip::tr("last full scan %1 ago").arg(durationText(age))
                                          : CompletenessStrip::tr("%1 ago").arg(durationText(age));
    }
    if (status.unreadable > 0)
        parts += CompletenessStrip::tr("this user cannot read %1 of the keys").arg(scannedCountText(status.unreadable));
    if (!status.databasesLeftOut.isEmpty())
        parts += CompletenessStrip::tr("%1 databases skipped", nullptr, pluralCount(status.databasesLeftOut.size()))
                     .arg(status.databasesLeftOut.size());
    if (!status.scan.replica.isEmpty())
        parts += status.memberCount() > 1 ? CompletenessStrip::tr("on replicas")
                                          : CompletenessStrip::tr("on replica %1").arg(status.scan.replica);
    else if (!status.scan.whyMaster.isEmpty())
        parts += CompletenessStrip::tr("scanned on the master, not on a replica");
    if (status.listening == ListenMode::Tracking && !status.gapOpen)
        parts += CompletenessStrip::tr(
            "updated live since the last scan; released locks cannot be distinguished from expired ones");
    if (status.gapOpen)
        parts += CompletenessStrip::tr("changes made since %1 may be missing").arg(wallTimeText(status.gapSinceMs));
    return parts.join(QStringLiteral(", "));
}

CompletenessStrip::CompletenessStrip(const Session& session, QAction* enableAction, QWidget* parent)
    : QFrame(parent)
    , m_session(session)
    , m_paused(new Badge(this))
    , m_badge(new Badge(this))
    , m_calm(new QLabel(this))
    , m_progress(new QProgressBar(this))
    , m_listening(new Badge(this))
    , m_enable(new QToolButton(this))
    , m_timer(new QTimer(this))
{
    m_calm->setForegroundRole(QPalette::PlaceholderText);
    m_progress->setRange(0, scanProgressSteps);
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(progressWidth, 8);
    m_progress->setAccessibleName(tr("Scan progress"));
    m_paused->setToolTip(tr("The number of locks that have changed since you paused the table. To resume, focus the "
                            "table and press Space."));
    m_paused->hide();
    m_listening->setState(Tone::Warning, QStringLiteral("refresh"), tr("Polling"));
    m_enable->setDefaultAction(enableAction);
    m_enable->setToolButtonStyle(Qt::ToolButtonIconOnly);
    m_enable->setAutoRaise(true);
    addParts(flushLayout<QHBoxLayout>(this, 8), { m_paused, m_badge, m_calm, m_progress, m_listening, m_enable });
    connect(&session, &Session::statusChanged, this, &CompletenessStrip::refresh);
    connect(m_timer, &QTimer::timeout, this, &CompletenessStrip::refresh);
    m_timer->setInterval(std::chrono::seconds(1));
    refresh();
}

void CompletenessStrip::showEvent(QShowEvent* event)
{
    QFrame::showEvent(event);
    m_timer->start();
    refresh();
}

void CompletenessStrip::hideEvent(QHideEvent* event)
{
    QFrame::hideEvent(event);
    m_timer->stop();
}

void CompletenessStrip::setPaused(std::optional<qsizetype> waiting)
{
    m_paused->setVisible(waiting.has_value());
    if (waiting)
        m_paused->setState(
            Tone::Warning, QStringLiteral("pause"), tr("Paused · %Ln changes pending", nullptr, int(*waiting)));
}

void CompletenessStrip::refresh()
{
    const WatchStatus& status = m_session.status();
    const Completeness& completeness = status.completeness;
    const Health health = healthOf(status);
    const bool isReading = status.link == LinkState::Ready && completeness.passRunning && !completeness.complete;
    const QString silentFor = durationText(silenceOf(status, SystemClock::instance().now()));
    if (health == Health::Silent)
        m_badge->setState(Tone::Warning, QStringLiteral("state-stale"), tr("No reply for %1").arg(silentFor));
    else if (!isCurrent(health))
        m_badge->setState(Tone::Warning, QStringLiteral("state-stale"), tr("Outdated"));
    else if (isReading)
        m_badge->setState(Tone::Warning, QStringLiteral("state-due"), tr("Partial, scanning"));
    else
        m_badge->setState(Tone::Warning, QStringLiteral("warning"), tr("Partial"));
    m_badge->setVisible(health != Health::Live && completeness.pass > 0);
    m_calm->setVisible(health == Health::Live);
    m_calm->setText(status.sampledOut > 0 ? tr("Similar keys sampled") : tr("Scan finished"));
    m_listening->setVisible(status.link == LinkState::Ready && status.listening == ListenMode::Polling);
    m_enable->setVisible(status.canAskForNotifications());
    QStringList lines;
    if (health == Health::Silent)
        lines += tr("The server is not responding. The data shown is %1 old.").arg(silentFor);
    else if (health == Health::Partial)
        lines += coverageOf(status).summary();
    lines += completenessText(status, SystemClock::instance().now());
    lines += omissionTexts(status, m_user);
    lines += sampledOutText(status);
    lines += scanTexts(status);
    if (status.link == LinkState::Ready
        && (status.listening == ListenMode::Tracking || status.listening == ListenMode::Polling))
        lines += { listenText(status), listenReason(status) };
    lines += blindSpotTexts(status);
    lines.removeAll(QString());
    setToolTip(plainTip(lines.join(QLatin1Char('\n'))));
    m_progress->setVisible(isReading);
    // Without an estimate the bar shows that something happens, not how far it is.
    m_progress->setRange(0, completeness.keysExpected > 0 ? scanProgressSteps : 0);
    if (completeness.keysExpected > 0)
        m_progress->setValue(int(qMin<quint64>(
            scanProgressSteps, completeness.keysScanned * scanProgressSteps / completeness.keysExpected)));
}

} // namespace lockscope
