// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/connectioncontrol.h"

#include "common/presentation.h"
#include "common/session.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaindialog.h"
#include "common/widgets/windowframe.h"
#include "connections/armstrip.h"
#include "connections/connectionstrip.h"
#include "connections/linkmessage.h"
#include "connections/notificationquestion.h"
#include "connections/passwordform.h"
#include "connections/savedconnections.h"
#include "doctor/rightsprobe.h"
#include "errors/diagnosis.h"
#include "operations/armdialog.h"
#include "tab/bannerarea.h"
#include "tab/framedwindows.h"
#include "tab/pagelist.h"
#include "tab/statusitem.h"

#include <QFileInfo>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>

namespace lockscope {

ConnectionControl::ConnectionControl(
    const WindowContext& context, DeploymentFactory factory, HeldLocks& held, const Connector::Options& options)
    : QObject(context.window)
    , m_context(context)
    , m_connector(new Connector(
          std::move(factory), context.settings, context.session, held, context.notice, options, context.window))
    , m_server(new ConnectionStrip(context.session, context.window))
    , m_statusItem(new StatusItem(context.session, context.registry, context.window))
    , m_armStrip(new ArmStrip(context.registry.action(ActionId::ArmWrites), SystemClock::instance(), context.window))
    , m_windowFrame(new WindowFrame(context.window))
    , m_framedWindows(new FramedWindows(context.window))
    , m_trouble(new MessageStrip(context.window))
    , m_rights(new MessageStrip(context.window))
    , m_question(new NotificationQuestion(context.session, context.window))
    , m_passwordForm(new PasswordForm(context.window))
{
    m_trouble->setObjectName(QStringLiteral("connectionMessage"));
    connect(m_trouble, &MessageStrip::closed, this, [this] { m_closedCauses = m_causes; });
    m_rights->setObjectName(QStringLiteral("missingRights"));
    connect(m_rights->addButton(tr("Show effects…")), &QPushButton::clicked, this,
        [this] { m_context.pages.open(ActionId::ShowServer); });
    connect(&context.pages, &PageList::pageCreated, m_framedWindows, &FramedWindows::addPage);
    new RightsProbe(context.session, *m_rights, this);
    wireActions();
    wireSession();
}

ConnectionControl::~ConnectionControl() { delete m_connector; }

void ConnectionControl::addBanners(BannerArea& area) const
{
    area.add(m_question, BannerArea::Kind::Question);
    area.add(m_trouble, BannerArea::Kind::State);
    area.add(m_rights, BannerArea::Kind::Listed);
}

void ConnectionControl::setRecording(const QString& file)
{
    m_recording = file;
    m_server->setRecording(file);
    showTitle();
}

void ConnectionControl::wireActions()
{
    m_context.pages.addWindow(ActionId::ArmWrites, [this] { return makeArmDialog(); });
    const auto on
        = [this](ActionId id, auto slot) { connect(m_context.registry.action(id), &QAction::triggered, this, slot); };
    on(ActionId::EnableNotifications, [this] { m_question->ask(); });
    on(ActionId::DeepScan, [this] {
        if (m_context.session.deployment())
            m_context.session.deployment()->scanDeeply();
    });
    on(ActionId::Refresh, [this] {
        if (m_context.session.deployment())
            m_context.session.deployment()->refresh();
    });
}

void ConnectionControl::wireSession()
{
    connect(m_connector, &Connector::aboutToConnect, this, [this] {
        const QList<ConnectionSpec> masters = m_connector->choice().masters();
        m_server->setInsecure(
            std::any_of(masters.begin(), masters.end(), [](const ConnectionSpec& spec) { return spec.tls.insecure; }));
        const ConnectionSpec& spec = m_connector->choice().spec;
        m_server->setDemo(spec.topology == Topology::Sandbox && spec.sandbox.demoWorkload);
        m_statusItem->setUser(spec.user);
        m_needsPassword = false;
        showTrouble();
    });
    connect(m_connector, &Connector::renamed, this, &ConnectionControl::showTitle);
    connect(m_connector, &Connector::failed, this, &ConnectionControl::showFailure);
    connect(m_passwordForm, &PasswordForm::given, m_connector, &Connector::connectWithCredentials);
    connect(&m_context.pages, &PageList::currentChanged, this, &ConnectionControl::showTrouble);
    const Session* session = &m_context.session;
    connect(session, &Session::deploymentChanged, this, &ConnectionControl::followDeployment);
    connect(session, &Session::statusChanged, this, &ConnectionControl::refresh);
    connect(session, &Session::momentChanged, this,
        [this] { m_statusItem->setHidden(m_context.session.past().has_value()); });
    connect(m_armStrip, &ArmStrip::disarmRequested, this, [this] {
        if (m_context.session.deployment())
            m_context.session.deployment()->disarm();
    });
    connect(m_armStrip, &ArmStrip::expired, &m_context.session, &Session::refreshRights);
}

void ConnectionControl::followDeployment()
{
    if (const Deployment* deployment = m_context.session.deployment())
        connect(deployment, &Deployment::writeAccessChanged, &m_context.session, &Session::refreshRights);
}

void ConnectionControl::showFailure(const Error& error)
{
    if (error.kind == ErrorKind::Authentication) {
        ConnectionSpec refused = m_connector->choice().spec;
        refused.settleLoneWord();
        const bool isOfSentinel = error.trouble == Trouble::SentinelCredentials;
        m_passwordForm->ask(error, isOfSentinel ? refused.sentinelUser : refused.user);
        m_needsPassword = true;
    }
    m_context.session.setFailed(error);
    Q_EMIT failed(error);
}

void ConnectionControl::refresh()
{
    const WatchStatus& status = m_context.session.status();
    showTrouble();
    const Deployment* deployment = m_context.session.deployment();
    const auto enable = [this](ActionId id, bool enabled) { m_context.registry.action(id)->setEnabled(enabled); };
    enable(ActionId::DeepScan, status.link == LinkState::Ready && !m_context.session.past());
    enable(ActionId::Refresh, status.link == LinkState::Ready && !m_context.session.past());
    enable(ActionId::SaveConnection, deployment && !deployment->isSandbox());
    enable(ActionId::EnableNotifications, status.canAskForNotifications());
    showWriteAccess();
    showTitle();
}

// The other pages and the recorded past need no connection, so they stay usable and show the error in a banner.
void ConnectionControl::showTrouble()
{
    const bool showsForm
        = m_needsPassword && m_context.pages.current() == ActionId::FocusTable && !m_context.session.past();
    if (showsForm)
        m_trouble->clear();
    else
        m_causes = showLinkMessage(*m_trouble, m_context.session.status(), m_closedCauses);
    // A cause that has ended is news when it returns.
    m_closedCauses.removeIf([this](const QString& cause) { return !m_causes.contains(cause); });

    if (showsForm != m_passwordForm->isHidden())
        return;

    // The focus moves first, or Qt would pass it on like the Tab key, which selects a lock.
    QWidget* pages = m_context.pages.stack();
    QWidget* shown = showsForm ? m_passwordForm : pages;
    QWidget* focus = showsForm ? m_passwordForm : pages->focusWidget();
    shown->show();
    if (focus && m_context.window->isVisible())
        focus->setFocus(Qt::MouseFocusReason);
    (showsForm ? pages : m_passwordForm)->hide();
}

void ConnectionControl::showWriteAccess()
{
    const ConnectionChoice& choice = m_connector->choice();
    const Deployment* deployment = m_context.session.deployment();
    const WriteAccess access
        = deployment ? deployment->writeAccess() : WriteAccess { choice.environment, choice.readOnly, {} };
    m_armStrip->setAccess(access);
    m_windowFrame->setEnvironment(access.environment);
    m_framedWindows->setEnvironment(access.environment);
    m_context.registry.action(ActionId::ArmWrites)
        ->setEnabled(deployment && access.needsArming() && !access.isArmed(SystemClock::instance().now()));
}

void ConnectionControl::showTitle()
{
    const ConnectionChoice& choice = m_connector->choice();
    const Deployment* deployment = m_context.session.deployment();
    QString title = tr("Lockscope");
    if (deployment)
        title = presentable(m_context.session.serverTitle()) + QStringLiteral(" – ") + title;
    else if (!m_recording.isEmpty())
        title = QFileInfo(m_recording).fileName() + QStringLiteral(" – ") + title;
    if (deployment && !choice.savedName.isEmpty())
        title.prepend(presentable(cleanLine(choice.savedName)) + QStringLiteral(" – "));
    if (const QString word = environmentWord(choice.environment); !word.isEmpty())
        title.prepend(QLatin1Char('[') + word + QStringLiteral("] "));
    if (m_context.session.past() && deployment)
        title.prepend(QLatin1Char('[') + tr("history") + QStringLiteral("] "));
    if (choice.readOnly)
        title += QStringLiteral(" [") + tr("read-only") + QLatin1Char(']');
    if (title != m_context.window->windowTitle())
        m_context.window->setWindowTitle(title);
}

QWidget* ConnectionControl::makeArmDialog()
{
    Deployment* deployment = m_context.session.deployment();
    if (!deployment || !deployment->writeAccess().needsArming())
        return nullptr;
    auto* dialog = deletedOnClose(new ArmDialog(deployment, m_context.window));
    dialog->setModal(true);
    connect(&m_context.session, &Session::deploymentChanged, dialog, &QObject::deleteLater);
    return dialog;
}

} // namespace lockscope
