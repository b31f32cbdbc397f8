// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/reportentries.h"

#include "assessment/assessmenttext.h"
#include "assessment/results/leadtext.h"
#include "assessment/search/queryanswer.h"
#include "base/text/bytetext.h"
#include "errors/errortext.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/facts/cardfacts.h"
#include "reports/facts/facttext.h"
#include "reports/facts/holdsteptext.h"
#include "reports/facts/reportfacts.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

struct EntryText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr qsizetype mostBriefEntries = 4;
constexpr qsizetype mostFullLeads = 100;
constexpr qsizetype mostUnbrokenKeys = 10; // of one section; no text names more

/// One key can store several locks, and its hold may have changed since a problem began.
bool describesHold(const FactSheet& sheet, const LockRecord& lock)
{
    return sheet.holder && sheet.holder->tokenId == (lock.hasToken ? traceTokenId(lock.token) : 0);
}

/// A fact that `lines` state must not be called unknown below them. Its remark, such as the holder's liveness, stays.
void omitAnsweredUnknowns(LockCard& card, const QList<CardLine>& lines)
{
    for (const CardFact fact : cardFacts) {
        CardValue& value = card.fact(fact);
        const bool isAnswered = std::ranges::count(lines, cardFactLabel(fact), &CardLine::label) > 0;
        if (isAnswered && value.certainty == ValueCertainty::Unknown)
            value = { value.remark() };
    }
}

/// Whether the evidence of the problem says only which commands came in which order.
bool isToldBySteps(const Problem& problem)
{
    return problem.finding
        && (problem.finding->kind == TraceFinding::Kind::WorkOutlastsTtl
            || problem.finding->kind == TraceFinding::Kind::ForeignRelease);
}

/// Lays out the entries of one report, which shows each sheet only once.
class DiagnosisEntryWriter {
public:
    /// `incident` outlives this object.
    DiagnosisEntryWriter(const Incident& incident, bool isFull, TextReader reader, int cells)
        : m_incident(incident)
        , m_isFull(isFull)
        , m_isForScript(reader == TextReader::Script)
        , m_cells(cells)
    {
    }

    void addProblem(const Problem& problem);
    void addLead(const GroupSummary& lead);
    void addNamedKey();

    [[nodiscard]] bool hasRoom() const { return m_isFull || m_entries.sections.size() < mostBriefEntries; }
    [[nodiscard]] const IncidentEntries& entries() const { return m_entries; }

private:
    /// Null if the key has no sheet, or an earlier entry has shown it.
    [[nodiscard]] const FactSheet* takeSheet(const std::optional<LockPlace>& place);
    /// `sheet` may be null. `namesKey`: the entry is about several keys.
    [[nodiscard]] CardContext contextOf(const FactSheet* sheet, FactDetail detail, bool namesKey) const;
    [[nodiscard]] FactDetail entryDetail() const { return m_isFull ? FactDetail::Full : FactDetail::Brief; }
    [[nodiscard]] QList<CardLine> descriptionOf(const LockCard& card) const;
    [[nodiscard]] bool isShort() const { return !m_isFull && !m_isForScript; }
    /// The facts, the evidence and the steps of the hold. `problem` is null for a lead.
    [[nodiscard]] QList<CardLine> bodyOf(LockCard card, const std::optional<LockPlace>& place, const Problem* problem);
    [[nodiscard]] QList<CardLine> stepsOf(LockCard card) const;
    void joinEntry(IncidentSection& section, const LockCard& card, const FactSheet* sheet) const;
    [[nodiscard]] QString titleOf(const Problem& problem, const LockCard& card) const;
    void addNumbered(
        const QString& title, TraceSeverity severity, QList<CardLine> lines, const QList<QByteArray>& keys);

    const Incident& m_incident;
    const bool m_isFull;
    const bool m_isForScript;
    const int m_cells;
    QHash<LockPlace, qsizetype> m_sectionOfLock; // of the problems with one key
    QList<std::pair<const FactSheet*, HoldStepTable>> m_shownHolds;
    QSet<const FactSheet*> m_shown;
    IncidentEntries m_entries;
};

const FactSheet* DiagnosisEntryWriter::takeSheet(const std::optional<LockPlace>& place)
{
    const FactSheet* sheet = place ? findFactSheet(m_incident.facts, place->first, place->second) : nullptr;
    if (!sheet || m_shown.contains(sheet))
        return nullptr;

    m_shown.insert(sheet);
    return sheet;
}

CardContext DiagnosisEntryWriter::contextOf(const FactSheet* sheet, FactDetail detail, bool namesKey) const
{
    CardContext context { .now = m_incident.diagnosis.takenAt,
        .report = &m_incident.diagnosis,
        .target = m_incident.target,
        .batchSize = m_incident.batchSize };
    if (!sheet)
        return context;

    context.supplied = suppliedFactsOf(*sheet, context.disclosure, m_isFull);
    QList<CardEvidence>& evidence = context.supplied.evidence;
    if (m_isForScript) {
        evidence.clear();
        for (const QList<FactLine> lines = factLines(*sheet, detail); const FactLine& line : lines)
            evidence.append(factEvidence(line.part, line.text, true));
    }

    // The key's row names the clients that the sheet calls unknown.
    const auto isItsRow
        = [sheet](const PolledKey& row) { return row.database == sheet->database && row.key == sheet->key; };
    if (factText(*sheet, FactPart::Clients).isEmpty() && std::ranges::any_of(m_incident.diagnosis.polledKeys, isItsRow))
        evidence.removeIf([](const CardEvidence& line) { return line.topic == EvidenceTopic::ClientCommands; });

    const auto isShown = [this](const CardEvidence& line) { return m_isFull || line.isDecisive; };
    if (const auto first = std::ranges::find_if(evidence, isShown); namesKey && first != evidence.end())
        first->text = EntryText::tr("%1: %2").arg(displayText(sheet->key), first->text);
    return context;
}

QList<CardLine> DiagnosisEntryWriter::descriptionOf(const LockCard& card) const
{
    QList<CardLine> lines = cardFactLines(card);
    if (const QString ttl = card.fact(CardFact::Ttl).line(); m_isForScript && !ttl.isEmpty()) {
        const auto line = std::ranges::find(lines, std::optional(CardFact::Ttl), &CardLine::fact);
        *line = { EntryText::tr("Expiry"), EntryText::tr("%1: %2").arg(line->label, ttl) };
    }

    // The commands of the clients name the waiters too, but only a trace of this diagnosis has them.
    LockCard shown = card;
    const bool hasCommands = std::ranges::count(card.evidence, EvidenceTopic::ClientCommands, &CardEvidence::topic) > 0;
    for (CardEvidence& line : shown.evidence) {
        if (!hasCommands && line.topic == EvidenceTopic::WaiterNames)
            line.isDecisive = true;
    }
    return lines + cardEvidenceLines(shown, m_isFull ? CardDetail::Full : CardDetail::Brief);
}

QList<CardLine> DiagnosisEntryWriter::bodyOf(
    LockCard card, const std::optional<LockPlace>& place, const Problem* problem)
{
    // The suggested command has the fingerprint.
    if (const QString token = card.fact(CardFact::Token).text;
        isShort() && token.size() > 1 && card.next.command.contains(token.sliced(1)))
        card.fact(CardFact::Token) = {};

    const FactSheet* sheet = place ? findFactSheet(m_incident.facts, place->first, place->second) : nullptr;
    const HoldStepTable table = holdStepTable(sheet, card.shownHold);
    if (table.rows.isEmpty() || m_shownHolds.contains(std::pair(sheet, table)))
        return descriptionOf(card);
    m_shownHolds.append({ sheet, table });
    m_entries.showsMistake = m_entries.showsMistake || table.showsMistake;

    const bool hasCommands
        = std::ranges::any_of(table.rows, [](const HoldStepRow& row) { return !row.command.isEmpty(); });
    const bool retellsSentence = table.showsMistake && problem && isToldBySteps(*problem);
    for (CardEvidence& line : card.evidence) {
        const bool isRetold = (line.topic == EvidenceTopic::ClientCommands && hasCommands)
            || (line.topic == EvidenceTopic::Sentence && retellsSentence);
        line.isDecisive = line.isDecisive && !(isRetold && isShort());
    }

    QList<CardLine> lines = descriptionOf(card);
    QString label = EntryText::tr("Hold");
    const bool isOnlySubject = card.count.isEmpty() && card.subject.startsWith(displayText(sheet->key));
    if (!isOnlySubject)
        lines.append({ std::exchange(label, {}), displayText(sheet->key), true });
    lines.append({ label, holdStepText(table, m_cells), true });
    if (!table.usual.isEmpty())
        lines.append({ EntryText::tr("Usual"), table.usual });
    return lines;
}

/// Adds a further problem of the same lock to its entry.
void DiagnosisEntryWriter::joinEntry(IncidentSection& section, const LockCard& card, const FactSheet* sheet) const
{
    QList<CardLine>& lines = section.lines;
    QList<CardLine> facts = cardFactLines(card);
    facts.removeIf([&lines](const CardLine& fact) {
        return std::ranges::any_of(std::as_const(lines),
            [&fact](const CardLine& line) { return fact.fact ? line.fact == fact.fact : line.text == fact.text; });
    });
    lines = facts + lines;

    const QString also = card.reason.isEmpty() ? card.verdict : EntryText::tr("%1: %2").arg(card.verdict, card.reason);
    lines.append({ EntryText::tr("Also"), also });

    // The entry's steps may be those of another hold, and then they do not prove this problem.
    for (const CardEvidence& line : card.evidence) {
        if (line.topic == EvidenceTopic::Sentence && line.isDecisive
            && !m_shownHolds.contains(std::pair(sheet, holdStepTable(sheet, card.shownHold))))
            lines.append({ {}, line.text });
    }

    QList<CardLine> steps = stepsOf(card);
    if (!steps.isEmpty() && std::ranges::count(std::as_const(lines), steps.constFirst().text, &CardLine::text) == 0) {
        steps.first().label.clear();
        lines += steps;
    }
}

QList<CardLine> DiagnosisEntryWriter::stepsOf(LockCard card) const
{
    if (m_isFull)
        return cardStepLines(card, CardDetail::Full);

    // A screen has room for one release command and two declarations.
    QList<CardStep>& further = card.furtherSteps;
    qsizetype releases = card.next.action == StepAction::ForceRelease ? 1 : 0;
    const bool hasRoomForDeclaration = m_entries.sections.size() < 2;
    further.removeIf([&](const CardStep& step) {
        releases += step.action == StepAction::ForceRelease ? 1 : 0;
        if (!m_isForScript)
            return !step.namesCause;
        return releases > 1 || (!step.declaration.isEmpty() && !hasRoomForDeclaration);
    });

    QList<CardLine> lines = cardStepLines(card, CardDetail::Full);
    const bool showsRelease = m_isForScript || card.next.action == StepAction::ForceRelease;
    if (releases > 1 && showsRelease) {
        lines.append({ {},
            EntryText::tr("This command releases only the first batch of locks. Use --verbose to show all batches.") });
    }
    return lines;
}

QString DiagnosisEntryWriter::titleOf(const Problem& problem, const LockCard& card) const
{
    constexpr int kindWidth = 8;
    if (!m_isForScript)
        return cardHeadline(card);

    if (problem.remembered) {
        return (problem.remembered->isFromDiagnosis ? EntryText::tr("%1 (seen by an earlier diagnosis)")
                                                    : EntryText::tr("%1 (reported by the recorder)"))
            .arg(pastIncidentTitle(*problem.remembered));
    }
    const QString summary = problem.severity == TraceSeverity::Info
        ? EntryText::tr("%1 (worth checking)").arg(problemSummary(problem))
        : problemSummary(problem);
    return QStringLiteral("%1  %2   %3")
        .arg(problemKindTitle(problem.kind).leftJustified(kindWidth), problemSubject(problem), summary);
}

void DiagnosisEntryWriter::addNumbered(
    const QString& title, TraceSeverity severity, QList<CardLine> lines, const QList<QByteArray>& keys)
{
    const QString number = QString::number(m_entries.sections.size() + 1);
    m_entries.sections.append(
        { QStringLiteral("%1. %2").arg(number, title), severity, std::move(lines), keys.mid(0, mostUnbrokenKeys) });
}

void DiagnosisEntryWriter::addProblem(const Problem& problem)
{
    const bool showsSheet = !problem.remembered || m_isFull || problem.isCurrent();
    const FactSheet* sheet = showsSheet ? takeSheet(factPlaceOf(problem)) : nullptr;
    CardContext context = contextOf(sheet, entryDetail(), problem.keys.size() > 1);
    if (sheet && (problem.locks.empty() || !describesHold(*sheet, *problem.locks.front())))
        context.supplied.isConnected.reset();

    // A finding tells how the holds that it is about have ended.
    for (CardEvidence& line : context.supplied.evidence) {
        if (problem.finding && !m_isForScript && line.topic == EvidenceTopic::Endings)
            line.isDecisive = false;
    }
    LockCard card = problemCard(problem, context);

    if (isShort() && problem.keys.size() == 1 && !problem.remembered) {
        const LockPlace place(problem.database, problem.keys.first());
        if (const qsizetype section = m_sectionOfLock.value(place, -1); section >= 0)
            return joinEntry(
                m_entries.sections[section], card, findFactSheet(m_incident.facts, place.first, place.second));
        m_sectionOfLock.insert(place, m_entries.sections.size());
    }

    // The commands of the clients would show that they share an address.
    const LockRecord* lock = problem.representative();
    const QString sharedAddress = lock && !(sheet && sheet->activity) ? sharedAddressText(*lock) : QString();
    for (CardEvidence& line : card.evidence)
        line.isDecisive = line.isDecisive || line.text == sharedAddress;

    QList<CardLine> lines;
    if (problem.remembered && m_isForScript)
        lines.append({ EntryText::tr("State"), capitalized(problemSummary(problem)) });

    // The first line of a stored incident has its period, which the title or the state gives.
    constexpr qsizetype mostBriefPastLines = 4;
    const bool describesHolds = !card.fact(CardFact::Holder).text.isEmpty();
    if (problem.remembered && (m_isForScript || m_isFull || !describesHolds)) {
        const auto past = pastIncidentLines(*problem.remembered);
        for (const auto shown = m_isFull ? past : past.mid(1, mostBriefPastLines); const auto& [label, text] : shown)
            lines.append({ label, text });
        omitAnsweredUnknowns(card, lines);
    }

    // The hold of a problem that has ended is no longer one of the card's facts.
    const LockRecord* ended = problem.hasEnded() && problem.keys.size() == 1 ? lock : nullptr;
    if (const QString holder = ended ? holderName(*ended) : QString(); !holder.isEmpty() && !problem.remembered)
        lines.append({ describesHolds ? EntryText::tr("Earlier") : cardFactLabel(CardFact::Holder), holder });

    lines += bodyOf(card, factPlaceOf(problem), &problem);
    addNumbered(titleOf(problem, card), problem.severity, lines + stepsOf(card), problem.keys);
}

void DiagnosisEntryWriter::addLead(const GroupSummary& lead)
{
    const bool isAboutKey = !lead.keys.isEmpty() && lead.lead.stoppedGroups == 0;
    const FactSheet* sheet = isAboutKey ? takeSheet(LockPlace(lead.database, lead.keys.first())) : nullptr;
    const CardContext context = contextOf(sheet, entryDetail(), lead.keys.size() > 1);
    LockCard card = leadCard(lead, sheet ? sheet->hold : SharedLock(), context);

    // The length of a hold explains why its waiters gave up.
    for (CardEvidence& line : card.evidence) {
        if (line.topic == EvidenceTopic::Endings && lead.lead.cause == LeadCause::GaveUp)
            line.isDecisive = true;
    }

    // The facts let the reader weigh the lead. Without any, the other explanation takes their place.
    const bool hasFacts = !descriptionOf(card).isEmpty();
    card.evidence.last().isDecisive = !hasFacts;

    QList<CardLine> lines;
    const bool isReasonShort = !card.fact(CardFact::Holder).text.isEmpty() && !m_isForScript;
    if (!isReasonShort) {
        lines.append({ EntryText::tr("Seen"), leadText(lead, m_incident.diagnosis).facts });
        card.reason.clear();
    }

    QList<CardLine> steps = stepsOf(card);
    steps.first().label = EntryText::tr("To decide");
    lines += bodyOf(card, LockPlace(lead.database, lead.keys.value(0)), nullptr);
    addNumbered(cardHeadline(card), TraceSeverity::Info, lines + steps, lead.keys);
}

/// The key that the operator has asked about, unless a problem or a lead shows it.
void DiagnosisEntryWriter::addNamedKey()
{
    if (!m_incident.answer)
        return;
    std::optional<LockPlace> place = namedPlaceOf(*m_incident.answer, m_incident.diagnosis);

    // Nothing else in the report describes a match that is no lock, or a held lock without a problem.
    const LockMatch first = m_incident.answer->matches.value(0);
    const bool isOnlyAnswer
        = !m_isForScript && first.isHeld && m_entries.sections.isEmpty() && m_incident.answer->matches.size() == 1;
    if (!place && !first.key.isEmpty() && (m_isFull || isOnlyAnswer || (first.exists && !first.isLock)))
        place = LockPlace(first.database, first.key);
    const FactSheet* sheet = takeSheet(place);
    if (!sheet)
        return;

    const CardContext context = contextOf(sheet, m_isFull ? FactDetail::Full : FactDetail::Usual, false);
    const LockCard card = sheet->hold ? lockCard(sheet->hold, context) : keyCard(sheet->database, sheet->key, context);
    const QString title = m_isForScript
        ? EntryText::tr("Facts about %1:").arg(tracedKeyText(sheet->database, sheet->key))
        : cardHeadline(card);
    m_entries.sections.append({ title, TraceSeverity::Info, descriptionOf(card), { sheet->key } });
}

} // namespace

IncidentEntries incidentEntries(const Incident& incident, bool isFull, TextReader reader, int cells)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    DiagnosisEntryWriter writer(incident, isFull, reader, cells);
    QSet<const Problem*> shown;
    const auto addProblem = [&](const Problem& problem) {
        if (shown.contains(&problem) || !writer.hasRoom())
            return;
        shown += &problem;
        writer.addProblem(problem);
    };

    for (const Problem& problem : diagnosis.problems) {
        if (problem.severity != TraceSeverity::Info && !problem.isHazard())
            addProblem(problem);
    }

    const QList<GroupSummary> leads = leadsOf(diagnosis, isFull ? mostFullLeads : mostShownLeads);
    for (const GroupSummary& lead : leads) {
        if (const Problem* remark = remarkOf(diagnosis, lead))
            addProblem(*remark);
        else
            writer.addLead(lead);
    }

    for (const Problem& problem : diagnosis.problems)
        addProblem(problem);
    writer.addNamedKey();

    IncidentEntries entries = writer.entries();
    entries.omittedProblems = std::ssize(diagnosis.problems) - shown.size();
    entries.omittedLeads = leadsOf(diagnosis, diagnosis.groups.size()).size() - leads.size();
    return entries;
}

} // namespace lockscope
