// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connector.h"

#include "common/session.h"
#include "common/settings.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/messagestrip.h"
#include "connections/connectionopener.h"
#include "connections/kubeaccess.h"
#include "connections/locklink.h"
#include "connections/masterlookup.h"
#include "connections/passwordwait.h"
#include "connections/secretstore.h"
#include "connections/unreadproduction.h"
#include "deployment/followedaddress.h"
#include "deployment/livedeployment.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "memory/markfile.h"
#include "operations/heldlocksquestion.h"

#include <QTimer>

namespace lockscope {

namespace {

constexpr Milliseconds productionLookupPatience { 5000 };

/// Databases and key patterns that were given for this session replace the saved ones.
void applyScope(ConnectionChoice& choice, const ConnectionChoice& wanted)
{
    if (!wanted.matches.isEmpty())
        choice.matches = wanted.matches;
    if (wanted.databases != DatabaseChoice())
        choice.databases = wanted.databases;
    if (!wanted.recorder.isEmpty())
        choice.recorder = wanted.recorder;
}

/// The current name while it is valid, or else that of a saved connection with the same URIs; empty if there is none.
QString savedNameOf(const ConnectionChoice& choice, const SavedConnections& book)
{
    const QStringList uris = connectionOf(choice).uris();
    QString found;
    for (const SavedConnection& connection : book.connections) {
        const QString name = choiceOf(connection).savedName;
        if (name == choice.savedName)
            return name;
        if (found.isEmpty() && connection.uris() == uris)
            found = name;
    }
    return found;
}

/// A saved connection that names its own environment keeps it.
bool keepsOwnEnvironment(const ConnectionChoice& choice)
{
    return !choice.savedName.isEmpty() && choice.environment != Environment::Unspecified;
}

Status checkEnvironmentIsKnown(const ConnectionChoice& choice, const Result<SavedConnections>& book)
{
    return choice.environment == Environment::Unspecified ? checkProductionIsKnown(choice.masters(), book) : Status();
}

} // namespace

Connector::Connector(DeploymentFactory factory, Settings& settings, Session& session, HeldLocks& held,
    MessageStrip& notice, const Options& options, QWidget* window)
    : QObject(window)
    , m_factory(std::move(factory))
    , m_settings(settings)
    , m_session(session)
    , m_held(held)
    , m_notice(notice)
    , m_options(options)
    , m_window(window)
    , m_verifyRate(defaultVerifyRate)
{
}

Connector::~Connector() = default;

void Connector::setVerifyRate(int keysPerSecond)
{
    m_verifyRate = keysPerSecond;
    if (m_deployment)
        m_deployment->setVerifyRate(keysPerSecond);
}

void Connector::connectTo(const ConnectionChoice& choice)
{
    m_choice = choice;
    m_choice.readOnly = choice.readOnly || m_options.alwaysReadOnly;
    if (isSavedAsProduction(choice))
        m_choice.environment = Environment::Production;
    m_notice.clear();
    if (const auto marks = MarkFile().load(); !marks)
        m_notice.showMessage(Tone::Warning,
            tr("The list of marked keys could not be read, so your marks are not applied."), marks.error().detail);
    if (const Status known = checkEnvironmentIsKnown(m_choice, m_options.book.load()); !known) {
        m_choice.readOnly = true;
        m_notice.showMessage(Tone::Warning,
            tr("This tab is read-only, because the saved connections could not be read, and this server may be "
               "production. Fix the file, or choose an environment, and connect in a new tab."),
            known.error().detail);
    }
    m_preparation.reset();
    Q_EMIT aboutToConnect();
    if (needsKubePreparation(m_choice.masters()))
        return connectAfterKubectl();
    Result<std::unique_ptr<Deployment>> made = m_factory(m_choice);
    if (!made) {
        adopt(nullptr);
        Q_EMIT failed(made.error());
        return;
    }
    adopt(std::move(*made));
    if (m_options.rememberConnections)
        remember(m_choice.masters());
    m_deployment->start();
    if (m_verifyRate != defaultVerifyRate)
        m_deployment->setVerifyRate(m_verifyRate);
}

void Connector::connectAfterKubectl()
{
    adopt(nullptr);
    m_notice.showMessage(Tone::Info, tr("Waiting for kubectl\u2026"));
    m_preparation = std::make_unique<QObject>();
    prepareKube(m_choice.masters(), m_preparation.get(), [this](const Result<QList<ConnectionSpec>>& masters) {
        m_notice.clear();
        if (!masters)
            return Q_EMIT failed(masters.error());
        ConnectionChoice choice = m_choice;
        // Until now it was unknown which cluster this is, and thus whether it is marked as production.
        if (masters->first().endpoints != choice.spec.endpoints)
            choice.environment = stricterOf(choice.environment, m_settings.environmentOf(*masters));
        choice.spec = masters->first();
        choice.furtherMasters = masters->sliced(1);
        connectTo(choice);
    });
}

void Connector::adopt(std::unique_ptr<Deployment> deployment)
{
    // The lookup takes longer than the first CONFIG SET.
    if (auto* live = qobject_cast<LiveDeployment*>(deployment.get())) {
        if (const Result<SavedConnections> saved = m_options.book.load(); saved && mayBeSavedAsProduction(*saved))
            live->withholdWrites();
    }
    m_explainsWithheldWrites = false;

    m_session.setDeployment(deployment.get());
    m_deployment = std::move(deployment);
    m_areMastersKnown = false;
    if (!m_deployment)
        return;
    connect(m_deployment.get(), &Deployment::failed, this, &Connector::followOrFail);
    connect(m_deployment.get(), &Deployment::mastersChanged, this, [this] {
        m_areMastersKnown = true;
        protectSavedMasters();
    });
}

bool Connector::mayBeSavedAsProduction(const SavedConnections& saved) const
{
    return m_choice.environment != Environment::Production && !keepsOwnEnvironment(m_choice)
        && mayLeadToProduction(m_choice.masters(), saved);
}

void Connector::protectSavedMasters()
{
    if (!m_areMastersKnown)
        return;
    const Result<SavedConnections> saved = m_options.book.load();
    if (!saved)
        return retryProtection(saved.error());
    if (!mayBeSavedAsProduction(*saved))
        return permitWrites();

    const QPointer<Deployment> asked = m_deployment.get();
    onFinished(lookUpProduction(m_choice.masters(), *saved, productionLookupPatience, asked.data()), this,
        [this, asked](const FoundProduction& found) {
            if (!asked || asked.data() != m_deployment.get())
                return;
            if (!found)
                retryProtection(found.error());
            else if (found->isEmpty())
                permitWrites();
            else
                protect();
        });
}

void Connector::retryProtection(const Error& error)
{
    // A server that is down or rejects the login has its own message.
    const auto isReachable = [this] { return m_session.status().link == LinkState::Ready; };
    const auto* live = qobject_cast<LiveDeployment*>(m_deployment.get());
    if (live && live->withholdsWrites() && isReachable() && !std::exchange(m_explainsWithheldWrites, true))
        m_notice.showMessage(Tone::Warning,
            tr("Lockscope cannot tell yet whether this server is saved as production, so it does not write or enable "
               "notifications. Retrying\u2026"),
            errorMessage(error));

    const bool isLoginRejected = error.kind == ErrorKind::Authentication;
    QTimer::singleShot(productionLookupPatience, m_deployment.get(), [this, isReachable, isLoginRejected] {
        if (!isLoginRejected || isReachable())
            protectSavedMasters();
    });
}

void Connector::permitWrites()
{
    if (std::exchange(m_explainsWithheldWrites, false))
        m_notice.clear();
    if (auto* live = qobject_cast<LiveDeployment*>(m_deployment.get()))
        live->permitWrites();
}

/// An address that plainly leads further is followed, in the next turn: the deployment is still telling.
void Connector::followOrFail(const Error& error)
{
    m_hasSentinelRefused = error.trouble == Trouble::SentinelCredentials;
    const std::optional<ConnectionSpec> followed = followedAddress(m_choice.masters(), error);
    if (!followed)
        return Q_EMIT failed(error);
    ConnectionChoice choice = m_choice;
    choice.spec = *followed;
    const auto goOn = [this, choice, text = followedText(*followed, error), before = m_deployment.get()] {
        if (before != m_deployment.get())
            return; // the operator has chosen another one
        connectTo(choice);
        m_notice.showMessage(Tone::Info, text);
    };
    QMetaObject::invokeMethod(this, goOn, Qt::QueuedConnection);
}

void Connector::remember(const QList<ConnectionSpec>& masters)
{
    m_settings.addRecentUris(masters);
    const Status kept = m_settings.setEnvironmentOf(masters, m_choice.environment);
    // Who trusts the mark would write to production without it.
    if (!kept && m_choice.environment != Environment::Unspecified)
        m_notice.showMessage(Tone::Danger,
            tr("The environment setting (%1) could not be saved for this server and will be lost on restart.")
                .arg(QString(environmentName(m_choice.environment))),
            kept.error().detail);
}

void Connector::connectSaved(const SavedConnection& connection, const ConnectionChoice& wanted)
{
    auto* wait = new PasswordWait(&m_notice, this);
    wait->begin(connection.passwordSource);
    openSaved(connection, m_options.secrets, this, [this, wait, wanted](const OpenedConnection& opened) {
        wait->end();
        wait->deleteLater();
        ConnectionChoice choice = opened.choice;
        applyScope(choice, wanted);
        if (choice.listen == ListenChoice::Auto)
            choice.listen = wanted.listen;
        connectKnown(std::move(choice), opened.note);
    });
}

void Connector::changeTo(const SavedConnection& connection, const DatabaseChoice& databases)
{
    ConnectionChoice wanted;
    wanted.databases = databases;
    wanted.listen = m_settings.listenChoice();
    afterHeldLocks(m_held, m_window, [this, connection, wanted] { connectSaved(connection, wanted); });
}

QList<SavedConnection> Connector::savedConnections() const
{
    const Result<SavedConnections> saved = m_options.book.load();
    return saved ? saved->connections : QList<SavedConnection>();
}

void Connector::connectNoted(const ConnectionChoice& choice, const QString& note)
{
    ConnectionChoice wanted = choice;
    if (wanted.listen == ListenChoice::Auto)
        wanted.listen = m_settings.listenChoice();
    connectKnown(std::move(wanted), note);
}

void Connector::connectKnown(ConnectionChoice choice, const QString& note)
{
    // The list of connections says nothing of it: no word against what was once said of the server.
    if (choice.environment == Environment::Unspecified)
        choice.environment = m_settings.environmentOf(choice.masters());
    connectTo(choice);
    showPasswordNote(note);
}

void Connector::refuseLink(const QString& servers)
{
    m_notice.showMessage(Tone::Warning,
        tr("This link points to %1, which does not match any open or saved connection.").arg(servers),
        tr("Opening a link does not start kubectl. Connect through Kubernetes first, then open the link again."));
}

void Connector::showPasswordNote(const QString& note)
{
    if (!note.isEmpty())
        m_notice.showMessage(Tone::Warning, tr("The password for this connection could not be retrieved."), note);
}

void Connector::connectWithCredentials(const QString& user, const Secret& password)
{
    afterHeldLocks(m_held, m_window, [this, user, password] {
        connectTo(m_hasSentinelRefused ? withSentinelCredentials(m_choice, user, password)
                                       : withCredentials(m_choice, user, password));
    });
}

void Connector::watchOnly(const QList<QByteArray>& matches)
{
    afterHeldLocks(m_held, m_window, [this, matches] {
        ConnectionChoice choice = m_choice;
        choice.matches = matches;
        connectTo(choice);
    });
}

bool Connector::isSavedAsProduction(const ConnectionChoice& choice) const
{
    if (keepsOwnEnvironment(choice))
        return false;
    const Result<SavedConnections> saved = m_options.book.load();
    return saved && savedProductionFor(choice.masters(), *saved);
}

void Connector::followSavedConnections()
{
    const Result<SavedConnections> saved = m_options.book.load();
    if (!saved || m_choice.spec.endpoints.isEmpty())
        return;
    if (const QString name = savedNameOf(m_choice, *saved); std::exchange(m_choice.savedName, name) != name)
        Q_EMIT renamed();
    if (m_choice.environment != Environment::Production && savedProductionFor(m_choice.masters(), *saved))
        protect();
    else
        protectSavedMasters();
}

void Connector::protectLike(const ConnectionChoice& production)
{
    if (m_choice.environment != Environment::Production && shareServer(m_choice.masters(), production.masters()))
        protect();
}

void Connector::protect()
{
    // No question about held locks: canceling it would leave production writable.
    const bool heldLocks = m_held.heldCount() > 0;
    ConnectionChoice choice = m_choice;
    choice.environment = Environment::Production;
    connectTo(choice);
    m_notice.showMessage(Tone::Warning,
        tr("This tab has reconnected with writes disabled because the server is marked as production."),
        heldLocks ? tr("The locks that you acquired in this tab are no longer being renewed and will expire.")
                  : QString());
}

} // namespace lockscope
