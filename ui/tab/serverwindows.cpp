// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/serverwindows.h"

#include "audit/auditwindow.h"
#include "common/lockrequest.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/plaindialog.h"
#include "connections/choicetarget.h"
#include "connections/connector.h"
#include "discovery/findlocksdialog.h"
#include "lab/like/stresslike.h"
#include "locktable/locktablemodel.h"
#include "server/serverpage.h"
#include "stresslab/lockfield.h"
#include "stresslab/stresslabwindow.h"
#include "tab/pagelist.h"

#include <QDateTime>

namespace lockscope {

namespace {

/// The observed groups, whose locks may all be free now, and then the listed keys.
QByteArrayList testableLockNames(const QByteArray& part, const LockAccount& account, const LockTableModel& list)
{
    constexpr qsizetype mostNames = 50;
    QByteArrayList names;
    const auto offer = [&](const QByteArray& name) {
        if (names.size() < mostNames && !name.isEmpty() && name.contains(part))
            names += name;
    };

    for (auto group = account.totals().cbegin(); group != account.totals().cend(); ++group)
        offer(group->hasOtherKeys ? group.key().second : group->firstKey);
    for (int row = 0; row < list.rowCount() && names.size() < mostNames; ++row) {
        if (const LockRecord* const hold = list.recordAt(row))
            offer(hold->key);
    }
    return names;
}

} // namespace

ServerWindows::ServerWindows(const WindowContext& context, Connector& connector, const LockTableModel& list)
    : QObject(context.window)
    , m_context(context)
    , m_connector(connector)
    , m_list(list)
{
    PageList& pages = context.pages;
    pages.addPage(
        ActionId::ShowServer, [this] { return new ServerPage(m_context.session, m_rates, m_context.window); });
    connect(context.registry.action(ActionId::ShowDoctor), &QAction::triggered, this,
        [this] { qobject_cast<ServerPage*>(m_context.pages.open(ActionId::ShowServer))->focusChecks(); });
    pages.addWindow(ActionId::FindLocks, [this] { return makeFindDialog(); });
    pages.addPage(ActionId::ShowStressLab, [this] { return makeStressLab(); });
    pages.addPage(ActionId::ShowAudit, [this] { return makeAuditWindow(); });
    connect(&context.session, &Session::deploymentChanged, this, [this] { m_rates = {}; });
    connect(&context.session, &Session::statusChanged, this, &ServerWindows::followStatus);
}

void ServerWindows::testLock(const LockSubject& subject)
{
    const LockSubject::Lock first = subject.locks.value(0);
    const QByteArray name = subject.pattern.isEmpty() ? first.key : subject.pattern;
    if (name.isEmpty())
        return;

    const SessionTrace& trace = m_context.session.trace();
    const Deployment* const deployment = m_context.session.deployment();
    TimingSources sources { trace.problems().account(), trace.problems().diagnosis().memory.get() };
    sources.masters = deployment ? deployment->quorumMasters() : 1;
    sources.now = steadyNow();
    sources.isPolling = m_context.session.status().listening == ListenMode::Polling;
    for (const LockSubject::Lock& lock : subject.locks) {
        if (const LockRecord* const current = lock.hold ? trace.latest(lock.hold) : nullptr)
            sources.current.emplace_back(*current);
        else if (lock.hold)
            sources.earlier.push_back(lock.hold);
    }

    // A name alone comes without holds, but only a hold shows the TTL of a lock that never expires.
    const bool usesList = subject.locks.isEmpty() && !m_context.session.past();
    for (int row = 0; usesList && row < m_list.rowCount(); ++row) {
        if (const LockRecord* const hold = m_list.recordAt(row))
            (m_list.isGhost(row) ? sources.earlier : sources.current).emplace_back(*hold);
    }

    const std::optional<qint32> database = subject.locks.isEmpty() ? std::nullopt : std::optional(first.database);
    if (auto* lab = qobject_cast<StressLabWindow*>(m_context.pages.open(ActionId::ShowStressLab)))
        lab->setLike(planLike(lockTimingsOf(name, database, sources)));
}

void ServerWindows::followStatus()
{
    const WatchStatus& status = m_context.session.status();
    m_rates.note(status, QDateTime::currentMSecsSinceEpoch());
    m_context.registry.action(ActionId::FindLocks)
        ->setEnabled(status.link == LinkState::Ready && !m_context.session.past());
}

QWidget* ServerWindows::makeFindDialog()
{
    if (!m_context.session.deployment())
        return nullptr;
    auto* dialog = deletedOnClose(
        new FindLocksDialog(m_context.session.deployment(), m_context.session.trace().problems(), m_context.window));
    connect(dialog, &FindLocksDialog::watchRequested, &m_connector, &Connector::watchOnly);
    connect(&m_context.session, &Session::deploymentChanged, dialog, &QObject::deleteLater);
    return dialog;
}

QWidget* ServerWindows::makeStressLab()
{
    auto* lab = new StressLabWindow(m_context.settings, m_context.window);
    const auto tell = [this, lab] {
        const ConnectionChoice& choice = m_connector.choice();
        LabConnection connection;
        if (const Deployment* deployment = m_context.session.deployment()) {
            connection.servers = choice.masters();
            connection.title = deployment->title();
        }
        connection.production = choice.environment == Environment::Production;
        connection.readOnly = choice.readOnly;
        connection.target = commandTarget(choice);
        lab->setConnection(connection);
    };
    connect(&m_context.session, &Session::deploymentChanged, lab, tell);
    lab->setup()->lockField()->setSource([this](const QByteArray& part) {
        return testableLockNames(part, m_context.session.trace().problems().account(), m_list);
    });
    connect(lab, &StressLabWindow::likeWanted, this,
        [this](const QByteArray& name) { testLock({ .locks = {}, .pattern = name }); });
    connect(lab, &StressLabWindow::recordingWanted, this, &ServerWindows::recordingRequested);
    tell();
    return lab;
}

QWidget* ServerWindows::makeAuditWindow()
{
    auto* audit = new AuditWindow(m_context.session, m_context.auditFile, m_context.window);
    const auto tell = [this, audit] { audit->setServers(m_connector.choice().masters()); };
    connect(&m_context.session, &Session::deploymentChanged, audit, tell);
    tell();
    return audit;
}

} // namespace lockscope
