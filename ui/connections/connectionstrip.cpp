// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionstrip.h"

#include "base/text/plural.h"
#include "common/presentation.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "errors/errortext.h"

#include <QFileInfo>

namespace lockscope {

namespace {

void showLink(Badge* badge, const WatchStatus& status)
{
    switch (status.link) {
    case LinkState::Connecting:
        badge->setState(Tone::Info, QStringLiteral("link-connecting"), ConnectionStrip::tr("Connecting"));
        return;
    case LinkState::Ready:
        badge->setState(Tone::Positive, QStringLiteral("link-ready"), ConnectionStrip::tr("Connected"));
        return;
    case LinkState::Lost:
        badge->setState(Tone::Danger, QStringLiteral("link-lost"),
            status.wasReached() ? ConnectionStrip::tr("Connection lost") : ConnectionStrip::tr("Unreachable"));
        return;
    case LinkState::Closed:
        badge->setState(Tone::Neutral, QStringLiteral("link-closed"), ConnectionStrip::tr("Not connected"));
        return;
    }
}

QString nodeLine(const NodeStatus& node)
{
    QString line = node.name + QStringLiteral(": ");
    if (node.isUp()) {
        line += QString::fromUtf8(node.flavour) + QLatin1Char(' ') + QString::fromUtf8(node.version);
        if (node.clockOffset)
            line += QStringLiteral(", ") + ConnectionStrip::tr("clock offset %1 ms").arg(node.clockOffset->count());
        if (node.silentSince)
            line += QStringLiteral(", ") + ConnectionStrip::tr("not responding");
    } else {
        line += node.link == LinkState::Connecting ? ConnectionStrip::tr("connecting")
                                                   : ConnectionStrip::tr("unreachable");
    }
    for (const Error& trouble : node.troubles)
        line += QStringLiteral(", ") + errorMessage(trouble);
    if (node.error)
        line += QStringLiteral(", ") + errorMessage(*node.error);
    return line;
}

/// How many of several masters are there; the tip has a line for each.
void showNodes(Badge* badge, const WatchStatus& status)
{
    const qsizetype all = status.memberCount();
    const qsizetype up = status.membersUp();
    badge->setVisible(all > 1);
    const bool isEnough = status.quorum == 0 ? up == all : up >= status.quorum;
    const Tone tone = up == all ? Tone::Positive : isEnough ? Tone::Warning : Tone::Danger;
    badge->setState(tone, up == all ? QStringLiteral("check") : QStringLiteral("warning"),
        ConnectionStrip::tr("%1 of %2 masters up", nullptr, pluralCount(all)).arg(up).arg(all));
    QStringList lines;
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember)
            lines += nodeLine(node);
    }
    badge->setToolTip(plainTip(lines.join(QLatin1Char('\n'))));
}

} // namespace

QString serverText(const WatchStatus& status)
{
    QStringList parts;
    if (!status.serverVersion.isEmpty())
        parts += QString::fromUtf8(status.serverFlavour) + QLatin1Char(' ') + QString::fromUtf8(status.serverVersion);
    if (!status.serverRole.isEmpty())
        parts += QString::fromUtf8(status.roleName());
    if (!parts.isEmpty() && status.databases.size() > 1) {
        QStringList numbers;
        for (const qint32 database : status.databases)
            numbers += QString::number(database);
        parts += ConnectionStrip::tr("dbs %1").arg(numbers.join(QLatin1Char(',')));
    } else if (!parts.isEmpty()) {
        parts += ConnectionStrip::tr("db %1").arg(status.databases.value(0, status.database));
    }
    return parts.join(QStringLiteral(" \u00b7 "));
}

ConnectionStrip::ConnectionStrip(const Session& session, QWidget* parent)
    : QFrame(parent)
    , m_session(session)
    , m_link(new Badge(this))
    , m_nodes(new Badge(this))
    , m_title(new ElidedLabel(this))
    , m_readOnly(new Badge(this))
    , m_sandbox(new Badge(this))
    , m_insecure(new Badge(this))
    , m_demoHint(new ElidedLabel(this))
{
    m_title->setElideMode(Qt::ElideMiddle);
    markShortened(m_title);
    m_readOnly->setState(Tone::Warning, QStringLiteral("read-only"), tr("READ-ONLY"));
    m_readOnly->setToolTip(tr("All write commands are blocked before they are sent to the server."));
    m_sandbox->setState(Tone::Info, QStringLiteral("sandbox"), tr("SANDBOX"));
    m_sandbox->setToolTip(tr("A temporary local server with demo locks. The server stops when you close the tab."));
    m_insecure->setState(Tone::Danger, QStringLiteral("warning"), tr("INSECURE TLS"));
    m_insecure->setToolTip(tr("The certificate is not verified, so traffic can be intercepted and modified."));
    m_insecure->setObjectName(QStringLiteral("insecureBadge"));
    m_insecure->hide();
    m_demoHint->setText(tr("The clients are simulated. Click Show beside a problem, or search for monthly-report."));
    m_demoHint->setForegroundRole(QPalette::PlaceholderText);
    m_demoHint->hide();
    addParts(
        flushLayout<QHBoxLayout>(this, 8), { m_link, m_nodes, m_sandbox, m_insecure, m_readOnly, m_title, m_demoHint });
    connect(&session, &Session::statusChanged, this, &ConnectionStrip::refresh);
    refresh();
}

void ConnectionStrip::setInsecure(bool insecure) { m_insecure->setVisible(insecure); }

void ConnectionStrip::setDemo(bool isDemo) { m_demoHint->setVisible(isDemo); }

void ConnectionStrip::setRecording(const QString& file)
{
    m_recording = file;
    refresh();
}

void ConnectionStrip::refresh()
{
    const WatchStatus& status = m_session.status();
    const Deployment* deployment = m_session.deployment();
    showLink(m_link, status);
    const bool isFile = !deployment && !m_recording.isEmpty();
    m_link->setVisible(status.link != LinkState::Ready);
    if (isFile)
        m_link->setState(Tone::Neutral, QStringLiteral("recording"), tr("RECORDING"));
    showNodes(m_nodes, status);
    m_readOnly->setVisible(status.readOnly);
    const bool isSandbox = deployment && deployment->isSandbox();
    m_sandbox->setVisible(isSandbox);
    m_title->setVisible((deployment && !isSandbox) || isFile); // the sandbox's badge says it all
    m_title->setText(deployment ? presentable(deployment->title())
            : isFile            ? QFileInfo(m_recording).fileName()
                                : QString());
    const QString server = serverText(status);
    m_title->setToolTip(plainTip(m_title->text() + QLatin1Char('\n') + server));
    m_title->setAccessibleDescription(server);
}

} // namespace lockscope
