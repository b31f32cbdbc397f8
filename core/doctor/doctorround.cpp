// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/doctorround.h"

#include "doctor/capabilities.h"
#include "doctor/check.h"
#include "doctor/remedies.h"
#include "families/familyregistry.h"

namespace lockscope {

namespace {

constexpr int pings = 9;
/// Every name is scanned, as for a listing. Only the number of values that are read has a limit.
constexpr quint64 mostRead = 200'000;

QList<Words> allNeeds(const NodeAnswers& node)
{
    QList<Words> wanted = capabilityNeeds(node);
    for (const auto& check : allChecks())
        wanted += check->needs(node);
    return wanted;
}

QList<Finding> findingsOf(const DeploymentAnswers& all)
{
    QList<Finding> findings;
    for (const auto& check : allChecks()) {
        for (const NodeAnswers& node : all.nodes) {
            if (!node.failure)
                check->judge(node, FindingList(findings, check->name(), { node.name() }));
        }
        check->judgeAll(all, FindingList(findings, check->name(), {}));
    }
    for (Finding& finding : findings)
        removeBlockedRemedies(finding, all.nodes);
    return mergedFindings(findings);
}

Coverage examinedCoverage(const DeploymentAnswers& all, const QList<Finding>& findings)
{
    const bool hasSample = all.sample && *all.sample;
    Coverage coverage = hasSample ? coverageOf(**all.sample) : Coverage::complete();
    for (const NodeAnswers& node : all.nodes) {
        if (node.failure)
            coverage.add(unreachableNodeSpot(node.name()));
    }
    for (const Finding& finding : findings) {
        if (finding.severity == Severity::Unknown && (finding.check != "ttl" || !hasSample))
            coverage.add(
                { BlindSpot::Kind::NotChecked, QStringLiteral("%1: %2").arg(finding.title, finding.evidence) });
    }
    return coverage;
}

} // namespace

DoctorRound::DoctorRound(TopologyMap map, std::shared_ptr<const CommandGate> gate, const DoctorOptions& options,
    WatchOptions watch, QObject* parent)
    : QObject(parent)
    , m_map(std::move(map))
    , m_gate(std::move(gate))
    , m_options(options)
    , m_watch(std::move(watch))
{
}

DoctorRound::~DoctorRound() { blockSignals(true); }

void DoctorRound::setSentinels(const ConnectionSpec& spec)
{
    if (m_options.capabilitiesOnly)
        return;
    m_inquiry = std::make_unique<SentinelInquiry>(spec,
        SentinelInquiry::Question { "CKQUORUM", [](const ReplyView& reply) { return reply.toByteArray(); } }, m_gate,
        m_watch.commandTimeout);
    connect(m_inquiry.get(), &SentinelInquiry::finished, this, &DoctorRound::partEnded);
}

ExaminationScope DoctorRound::scope() const
{
    ExaminationScope scope;
    scope.topology = m_map.kind;
    scope.isQuorumGroup = m_map.isQuorumGroup();
    scope.mayWrite = !m_gate->isReadOnly();
    scope.mayEverWrite = !m_gate->access().readOnly;
    scope.matches = m_watch.matches;
    scope.families = m_watch.families;
    scope.registry = m_watch.registry ? m_watch.registry : &FamilyRegistry::instance();
    return scope;
}

void DoctorRound::start(Handler handler)
{
    m_handler = std::move(handler);
    m_startedAt = SystemClock::instance().now();
    const bool whole = !m_options.capabilitiesOnly;
    for (const MasterNode& master : m_map.masters) {
        m_nodes.push_back(std::make_unique<NodeExamination>(NodeAnswers(master.spec, scope()), m_gate,
            m_watch.commandTimeout, whole ? allNeeds : capabilityNeeds, whole ? pings : 1));
        connect(m_nodes.back().get(), &NodeExamination::finished, this, &DoctorRound::partEnded);
    }
    if (whole) {
        DiscoveryOptions sample;
        sample.matches = m_watch.matches;
        sample.families = m_watch.families;
        sample.samplesGroups = true;
        sample.mostScanned = std::numeric_limits<quint64>::max();
        sample.mostRead = mostRead;
        m_sample = std::make_unique<DiscoveryRound>(m_map, m_gate, sample, m_watch);
        m_sample->start([this](Result<DiscoveryReport> report) {
            m_sampled = std::move(report);
            partEnded();
        });
    }
    if (m_inquiry)
        m_inquiry->start();
    for (const auto& node : m_nodes)
        node->start();
}

void DoctorRound::partEnded()
{
    ++m_done;
    Q_EMIT progressed(m_done, parts());
    if (m_done == parts())
        conclude();
}

void DoctorRound::conclude()
{
    DeploymentAnswers all { scope(), {}, std::move(m_sampled), {} };
    if (m_inquiry)
        all.sentinels = m_inquiry->answers();
    DoctorReport report;
    std::optional<Error> failure;
    for (const auto& node : m_nodes) {
        const NodeAnswers& answers = all.nodes.emplace_back(std::move(node->answers()));
        if (answers.failure) {
            failure = answers.failure;
            continue;
        }
        report.nodes.append(capabilitiesOf(answers));
        report.nodes.last().took = node->took();
    }
    if (report.nodes.isEmpty()) {
        m_handler(fail(failure.value_or(makeError(ErrorKind::Internal))));
        return;
    }
    if (!m_options.capabilitiesOnly) {
        report.findings = findingsOf(all);
        report.coverage = examinedCoverage(all, report.findings);
    }
    if (all.sample && !*all.sample && hidesLocks(troubleOf(all.sample->error())))
        report.leadsElsewhere = all.sample->error();
    if (m_options.capabilitiesOnly || report.leadsElsewhere)
        finish(std::move(report));
    else
        measurePolling(std::move(report));
}

/// Measures only the first master that needs polling.
void DoctorRound::measurePolling(DoctorReport report)
{
    const auto isPolled = [&](const MasterNode& master) {
        const auto node = std::ranges::find(report.nodes, master.spec.endpoint().text(), &NodeCapabilities::node);
        return node != report.nodes.end() && needsPolling(*node, m_watch);
    };
    const auto polled = std::ranges::find_if(m_map.masters, isPolled);
    if (polled == m_map.masters.end())
        return finish(std::move(report));

    m_polling = std::make_unique<PollingProbe>(polled->spec, m_gate, m_watch);
    m_polling->start([this, report = std::move(report)](std::optional<Finding> finding) mutable {
        if (finding)
            report.findings = mergedFindings(report.findings << std::move(*finding));
        finish(std::move(report));
    });
}

void DoctorRound::finish(DoctorReport report)
{
    report.took = std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - m_startedAt);
    report.takenAtMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    m_handler(std::move(report));
}

} // namespace lockscope

#include "moc_doctorround.cpp"
