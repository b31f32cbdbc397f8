// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/connectionprobe.h"

#include "connections/savedconnections.h"
#include "errors/errortext.h"
#include "redis/kube/kubetarget.h"
#include "redis/link/linkoptions.h"
#include "redis/topology/sentinelspec.h"

#include <QHostAddress>
#include <QHostInfo>

namespace lockscope {

namespace {

using StepKind = ProbeStep::Kind;
using StepState = ProbeStep::State;

/// The step that a state of the connection belongs to.
StepKind kindOf(Connection::State state)
{
    switch (state) {
    case Connection::State::Securing:
        return StepKind::Tls;
    case Connection::State::Authenticating:
    case Connection::State::Selecting:
    case Connection::State::Naming:
        return StepKind::Login;
    case Connection::State::Probing:
        return StepKind::Ping;
    default:
        return StepKind::Connect;
    }
}

ProbePart partOf(const ConnectionSpec& spec, qsizetype masters)
{
    switch (spec.topology) {
    case Topology::Sentinel:
        return ProbePart::Sentinel;
    case Topology::Cluster:
        return ProbePart::ClusterNode;
    case Topology::Standalone:
    case Topology::Sandbox:
        break;
    }
    return masters > 1 ? ProbePart::QuorumMaster : ProbePart::Only;
}

} // namespace

ConnectionProbe::ConnectionProbe(const QList<ConnectionSpec>& specs, Milliseconds timeout, QObject* parent)
    : QObject(parent)
    , m_server()
    , m_first(specs.value(0))
    , m_timeout(timeout)
    , m_log([this] { Q_EMIT changed(); })
    , m_members(m_log, m_first)
    , m_access(m_log)
{
    for (const ConnectionSpec& spec : specs) {
        for (const Endpoint& endpoint : spec.endpoints) {
            Server server { spec, partOf(spec, specs.size()) };
            server.spec.topology = Topology::Standalone;
            server.spec.endpoints = { endpoint };
            server.spec.sentinelMaster.clear();
            if (server.part == ProbePart::Sentinel)
                server.spec = oneTrySentinelSpec(spec, endpoint);
            m_queue.append(server);
        }
    }
}

ConnectionProbe::~ConnectionProbe()
{
    if (m_lookup >= 0)
        QHostInfo::abortHostLookup(m_lookup);
    if (m_connection)
        m_connection->disconnect(this);
}

void ConnectionProbe::start() { QMetaObject::invokeMethod(this, &ConnectionProbe::nextServer, Qt::QueuedConnection); }

ProbeVerdict ConnectionProbe::verdict() const
{
    const auto judged = [](bool works, int failed) {
        return !works ? ProbeVerdict::Fails : failed > 0 ? ProbeVerdict::WorksPartly : ProbeVerdict::Works;
    };
    if (m_first.topology == Topology::Sentinel)
        return judged(tally(ProbePart::SentinelMaster).passed > 0, tally(ProbePart::Sentinel).failed);
    if (m_first.topology == Topology::Cluster) {
        const Tally& nodes = tally(ProbePart::ClusterNode);
        const Tally& masters = tally(ProbePart::ClusterMaster);
        return judged(m_members.hasFoundMaster() && nodes.passed + masters.passed > 0, nodes.failed + masters.failed);
    }
    const Tally& quorum = tally(ProbePart::QuorumMaster);
    if (const int masters = quorum.passed + quorum.failed; masters > 0)
        return judged(quorum.passed > masters / 2, quorum.failed);
    return judged(tally(ProbePart::Only).passed > 0, 0);
}

void ConnectionProbe::nextServer()
{
    if (m_connection) {
        m_connection->disconnect(this);
        m_connection.release()->deleteLater();
    }
    if (m_queue.isEmpty()) {
        Q_EMIT finished(verdict() != ProbeVerdict::Fails);
        return;
    }
    m_server = m_queue.takeFirst();
    m_unproven.reset();
    const Endpoint endpoint = m_server.spec.endpoint();
    m_log.setServer(endpoint.text());
    // What stands behind ssh is looked up over there.
    const bool isElsewhere = m_server.spec.link == LinkKind::Unix || !endpoint.via.isEmpty();
    if (isElsewhere || !QHostAddress(endpoint.host).isNull()) {
        connectServer();
        return;
    }
    m_log.begin(StepKind::Resolve);
    m_lookup = QHostInfo::lookupHost(endpoint.host, this, &ConnectionProbe::resolved);
}

void ConnectionProbe::resolved(const QHostInfo& info)
{
    m_lookup = -1;
    if (info.error() != QHostInfo::NoError || info.addresses().isEmpty()) {
        endRefused(makeError(ErrorKind::Resolve, info.errorString()));
        serverDone(false);
        return;
    }
    QStringList addresses;
    for (const QHostAddress& address : info.addresses())
        addresses.append(address.toString());
    m_log.end(StepState::Passed, addresses.join(QStringLiteral(", ")));
    connectServer();
}

void ConnectionProbe::connectServer()
{
    m_log.begin(StepKind::Connect);
    m_connection = std::make_unique<Connection>(
        m_server.spec, std::make_shared<const CommandGate>(true), oneTryOptions("lockscope", m_timeout));
    connect(m_connection.get(), &Connection::stateChanged, this, &ConnectionProbe::showState);
    connect(m_connection.get(), &Connection::ready, this, &ConnectionProbe::serverReady);
    connect(m_connection.get(), &Connection::lost, this, &ConnectionProbe::serverLost);
    m_connection->open();
}

QString ConnectionProbe::passedText(ProbeStep::Kind kind) const
{
    switch (kind) {
    case StepKind::Tls:
        return ConnectionText::tr("encrypted; the certificate is valid");
    case StepKind::Login:
        return ConnectionText::tr("accepted");
    case StepKind::Ping:
        return ConnectionText::tr("replied");
    default:
        break;
    }
    if (const std::optional<KubeTarget> target = kubeTargetOf(m_server.spec.endpoint()))
        return ConnectionText::tr("connected to %1 using kubectl").arg(target->text());
    const QString via = m_server.spec.endpoint().via;
    return via.isEmpty() ? ConnectionText::tr("connected")
                         : ConnectionText::tr("connected over SSH through %1").arg(via);
}

void ConnectionProbe::showState(Connection::State state)
{
    if (state <= Connection::State::Connecting || state >= Connection::State::Ready)
        return;
    const StepKind kind = kindOf(state);
    // A link through ssh counts as connected as soon as ssh has been started. That it got in shows with the first
    // answer.
    if (!m_server.spec.endpoint().via.isEmpty() && m_log.last().kind == StepKind::Connect && !m_unproven) {
        m_unproven = kind;
        return;
    }
    proveLink();
    if (m_log.last().kind == kind)
        return;
    const bool isUnchecked = m_log.last().kind == StepKind::Tls && m_server.spec.tls.insecure;
    if (isUnchecked)
        m_log.end(StepState::Warned, ConnectionText::tr("encrypted, but the server's identity is not verified"),
            ConnectionText::tr("Select the CA certificate and turn on certificate verification."));
    else
        m_log.end(StepState::Passed, passedText(m_log.last().kind));
    m_log.begin(kind);
}

void ConnectionProbe::proveLink()
{
    if (!m_unproven)
        return;
    m_log.end(StepState::Passed, passedText(StepKind::Connect));
    m_log.begin(*m_unproven);
    m_unproven.reset();
}

void ConnectionProbe::serverReady()
{
    proveLink();
    m_log.end(StepState::Passed, passedText(m_log.last().kind));
    const auto handler = [this](const Result<bool>& outcome) { takeMembers(outcome); };
    if (m_server.part == ProbePart::Sentinel)
        m_members.askSentinel(*m_connection, handler);
    else if (m_server.part == ProbePart::ClusterNode)
        m_members.askClusterNode(*m_connection, handler);
    else
        testAccess();
}

void ConnectionProbe::takeMembers(const Result<bool>& outcome)
{
    const bool isSentinel = m_server.part == ProbePart::Sentinel;
    for (const Endpoint& master : m_members.takeMasters())
        m_queue.append(serverAt(master, isSentinel ? ProbePart::SentinelMaster : ProbePart::ClusterMaster));
    if (!isSentinel && outcome.value_or(false))
        testAccess();
    else
        takeOutcome(outcome);
}

void ConnectionProbe::testAccess()
{
    m_access.start(*m_connection, m_first.topology == Topology::Cluster,
        [this](const Result<bool>& outcome) { takeOutcome(outcome); });
}

void ConnectionProbe::takeOutcome(const Result<bool>& outcome)
{
    if (outcome)
        serverDone(*outcome);
    else
        serverLost(outcome.error());
}

void ConnectionProbe::serverLost(const Error& error)
{
    // The end of the test, or a loss that the step has told already.
    if (error.kind == ErrorKind::Cancelled || m_log.last().state != StepState::Running)
        return;
    const bool isOfServer
        = !error.serverCode.isEmpty() || error.kind == ErrorKind::Tls || error.kind == ErrorKind::Protocol;
    if (isOfServer)
        proveLink();
    const bool hadCredentials = !m_server.spec.password.isEmpty() || !m_server.spec.user.isEmpty();
    const bool isOwnDoor = m_server.part == ProbePart::Sentinel && error.serverCode == "WRONGPASS";
    if (isOwnDoor && hadCredentials && !m_first.hasSentinelCredentials()) {
        m_log.end(StepState::Warned, errorMessage(error),
            ConnectionText::tr("Lockscope is reconnecting to the Sentinel without credentials. It assumes that the "
                               "credentials you entered are for the master."));
        Server again = m_server;
        again.spec.user.clear();
        again.spec.password = Secret();
        m_queue.prepend(again);
        QMetaObject::invokeMethod(this, &ConnectionProbe::nextServer, Qt::QueuedConnection);
        return;
    }
    endRefused(error);
    serverDone(false);
}

void ConnectionProbe::serverDone(bool passed)
{
    Tally& counted = tally(m_server.part);
    counted.passed += passed ? 1 : 0;
    counted.failed += passed ? 0 : 1;
    if (m_connection)
        m_connection->disconnect(this);
    // Not from within a handler of the connection that ends.
    QMetaObject::invokeMethod(this, &ConnectionProbe::nextServer, Qt::QueuedConnection);
}

void ConnectionProbe::endRefused(const Error& error)
{
    // The server is the heading of its steps already.
    Error shown = error;
    shown.endpoint.clear();
    const QString advice = probeAdvice(m_log.last().kind, error, m_server.spec, m_server.part);
    const QString further = standInAdvice(m_server.part);
    m_log.end(StepState::Failed, errorMessage(shown),
        further.isEmpty() ? advice : QString(advice + QLatin1Char(' ') + further));
}

ConnectionProbe::Server ConnectionProbe::serverAt(const Endpoint& endpoint, ProbePart part) const
{
    Server server { m_first, part };
    server.spec.topology = Topology::Standalone;
    server.spec.sentinelMaster.clear();
    server.spec.endpoints = { endpoint };
    return server;
}

} // namespace lockscope
