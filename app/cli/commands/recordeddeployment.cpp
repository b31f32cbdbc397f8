// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/recordeddeployment.h"

#include "base/async/singleshot.h"
#include "base/text/bytetext.h"
#include "cli/session/savedproduction.h"
#include "cli/session/sharedoptions.h"
#include "connections/commandpasswordprovider.h"
#include "connections/kubeaccess.h"
#include "deployment/followedaddress.h"
#include "errors/errortext.h"
#include "memory/recordingplace.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds firstDeploymentRetry { 2000 };
/// Every rejected login is an entry in the server's ACL log.
constexpr Milliseconds longestDeploymentRetry { 300'000 };

Status checkDeploymentOptions(const TypedTargets& typed)
{
    if (typed.connection || !typed.uris.isEmpty())
        return usage(Cli::tr("--deployment cannot be combined with --connection or --uri"));
    if (typed.kube || typed.kubeSecret)
        return usage(Cli::tr("--deployment cannot be combined with --kube or --kube-secret"));
    const CredentialOptions& given = typed.credentials;
    if (typed.deployments.size() > 1
        && (!given.passwordFiles.isEmpty() || given.passwordCommand || !given.sentinelPasswordFile.isEmpty()))
        return usage(Cli::tr("password options are not allowed here, because the same password would be sent to every "
                             "deployment. Configure a password command for each saved connection instead"));
    return {};
}

Status checkDistinct(const NamedDeployment& earlier, const NamedDeployment& later)
{
    const QString name = displayText(later.name.toUtf8());
    if (earlier.name == later.name || (!later.saved.id.isEmpty() && earlier.saved.id == later.saved.id))
        return usage(Cli::tr("--deployment %1 is specified more than once").arg(name));
    if (standardRecording(earlier.invocation.deployment.specs) == standardRecording(later.invocation.deployment.specs))
        return usage(Cli::tr("the deployments %1 and %2 use the same servers and database; remove one of them")
                         .arg(displayText(earlier.name.toUtf8()), name));
    return {};
}

bool lacksSavedPassword(const ConnectionSpec& spec)
{
    return spec.topology != Topology::Sandbox && spec.wantsPassword();
}

} // namespace

Result<std::vector<NamedDeployment>> namedDeployments(const Invocation& shared)
{
    if (const Status checked = checkDeploymentOptions(shared.typed); !checked)
        return fail(checked.error());
    const Result<SavedConnections> book = SavedConnectionsFile().load();
    if (!book)
        return fail(book.error());
    std::vector<NamedDeployment> found;
    for (const QString& name : shared.typed.deployments) {
        const Result<SavedConnection> saved = book->find(name);
        if (!saved)
            return usage(QStringLiteral("--deployment: ") + saved.error().detail);
        Result<Invocation> invocation = settleDeployment(shared, name);
        if (!invocation) {
            invocation.error().detail.prepend(displayText(name.toUtf8()) + QStringLiteral(": "));
            return fail(invocation.error());
        }
        NamedDeployment named { name, *saved, std::move(*invocation) };
        for (const NamedDeployment& earlier : found) {
            if (const Status distinct = checkDistinct(earlier, named); !distinct)
                return fail(distinct.error());
        }
        found.push_back(std::move(named));
    }
    return found;
}

RecordedDeployment::RecordedDeployment(Session& session, NamedDeployment target, const RecordJob::Plan& plan)
    : m_target(std::move(target))
    , m_specs(m_target.invocation.deployment.specs)
    , m_job(session, m_target.invocation, m_target.name, plan)
    , m_delay(firstDeploymentRetry)
{
    WatchSession::configure(m_target.invocation.deployment.watch);
    if (std::ranges::any_of(m_specs, [](const ConnectionSpec& spec) { return spec.tls.insecure; }))
        m_job.note(insecureTlsText());
    setUpSingleShot(m_retry, this, &RecordedDeployment::fetchPassword);
    connect(&m_job, &RecordJob::failed, this, &RecordedDeployment::handleFailure);
    connect(&m_job, &RecordJob::recovered, this, [this] { m_delay = firstDeploymentRetry; });
}

RecordedDeployment::~RecordedDeployment() { m_job.detach(); }

void RecordedDeployment::fetchPassword()
{
    const SavedConnection& saved = m_target.saved;
    m_target.invocation.deployment.specs = m_specs;
    // The Secret is read for each attempt, so a changed password is picked up.
    if (needsKubePreparation(m_specs))
        return prepareKube(m_specs, this, [this](const Result<QList<ConnectionSpec>>& specs) {
            const std::optional<Error> error = specs ? std::nullopt : std::optional(specs.error());
            if (std::exchange(m_passwordError, error) != error && error)
                m_job.complain(errorMessage(*error));
            m_target.invocation.deployment.specs = specs.value_or(m_specs);
            open();
        });
    if (saved.passwordSource != PasswordSource::Command || saved.passwordCommand.isEmpty()
        || std::ranges::none_of(m_specs, lacksSavedPassword))
        return open();
    startPasswordCommand(saved.passwordCommand, passwordCommandTimeout, this, [this](const Result<Secret>& password) {
        const std::optional<Error> error = password ? std::nullopt : std::optional(password.error());
        if (std::exchange(m_passwordError, error) != error && error)
            m_job.complain(errorMessage(*error));
        // Without a password the server refuses the login, and the recording and the alerts show the outage.
        if (password) {
            const std::shared_ptr<PasswordProvider> provider
                = makeCommandPasswordProvider(m_target.saved.passwordCommand, *password,
                    m_target.invocation.typed.credentials.passwordRefresh.value_or(m_target.saved.passwordRefresh));
            for (ConnectionSpec& spec : m_target.invocation.deployment.specs) {
                if (lacksSavedPassword(spec))
                    spec.givePassword(*password, provider);
            }
        }
        open();
    });
}

void RecordedDeployment::open()
{
    m_job.detach();
    m_deployment.reset();
    DeploymentOptions& options = m_target.invocation.deployment;
    options.watch.leadsOn = mayLeadOn(options.specs);
    const Status opened = LiveDeployment::create(options).and_then([this](std::unique_ptr<LiveDeployment> made) {
        m_deployment = std::move(made);
        if (m_target.invocation.isWriting()) {
            m_deployment->withholdWrites();
            protectSavedMasters();
        }
        m_deployment->start();
        armIfAsked();
        return m_job.attach(*m_deployment);
    });
    if (opened) {
        m_startError.reset();
        if (!std::exchange(m_wasOpened, true))
            m_job.note(Cli::tr("recording to %1").arg(m_deployment->recorderStatus().value_or(RecorderStatus()).file));
        return;
    }
    m_deployment.reset();
    if (m_wasOpened)
        return handleFailure(opened.error());
    m_startError = opened.error();
    Q_EMIT startFailed(opened.error());
}

// The lookup at startup says nothing about a server that was down then, or about an address that was followed since.
void RecordedDeployment::protectSavedMasters()
{
    LiveDeployment* deployment = m_deployment.get();
    const std::optional<QFuture<Result<QString>>> lookup = beginProductionLookup(m_target.invocation, deployment);
    if (!lookup)
        return deployment->permitWrites();

    onFinished(*lookup, deployment, [this, deployment](const Result<QString>& found) {
        if (m_retry.isActive() || deployment != m_deployment.get())
            return; // the next deployment asks again
        if (!found) {
            if (found.error().kind != ErrorKind::Authentication)
                QTimer::singleShot(firstDeploymentRetry, deployment, [this] { protectSavedMasters(); });
            return;
        }
        if (found->isEmpty())
            return deployment->permitWrites();

        treatAsSaved(m_target.invocation, *found);
        if (const Status consent = checkProductionConsent(m_target.invocation); !consent)
            return m_job.complain(errorMessage(consent.error()));
        m_retry.start(0);
    });
}

void RecordedDeployment::armIfAsked()
{
    const std::optional<ArmRequest> request = armRequestOf(m_target.invocation, m_deployment->writeAccess());
    if (!request)
        return;
    LiveDeployment* deployment = m_deployment.get();
    onFinished(deployment->arm(*request), deployment, [this, deployment](const Result<WriteAccess>& armed) {
        // The watch has already started, so the gate may have refused its first CONFIG SET.
        if (armed)
            deployment->answerNotificationQuestion(true);
        else if (armed.error().kind != ErrorKind::Cancelled)
            m_job.complain(errorMessage(armed.error()));
    });
}

// The failed deployment stays attached until the next attempt, so that the alerts report the outage.
void RecordedDeployment::handleFailure(const Error& error)
{
    if (m_retry.isActive())
        return;
    if (const std::optional<ConnectionSpec> followed = followedAddress(m_specs, error)) {
        m_job.complain(followedText(*followed, error));
        m_specs = m_target.invocation.deployment.specs = { *followed };
        applySavedProduction(m_target.invocation);
        return m_retry.start(0);
    }
    m_job.reportFailure(error);
    m_retry.start(m_delay);
    m_delay = std::min(2 * m_delay, longestDeploymentRetry);
}

} // namespace lockscope::cli
