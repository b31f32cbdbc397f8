// SPDX-License-Identifier: GPL-3.0-or-later
#include "discovery/findlocksdialog.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/figure.h"
#include "common/style/buttonroles.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "deployment/deployment.h"
#include "deployment/problemwatch.h"
#include "discovery/confidencebar.h"
#include "families/familyregistry.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr int matchRole = Qt::UserRole + 2;
constexpr int longestPattern = 120;

enum ProposalColumn {
    PatternColumn,
    ProposedFamilyColumn,
    CountColumn,
    ConfidenceColumn,
    NoTtlColumn,
    AcquisitionsColumn,
    proposalColumnCount
};

} // namespace

FindLocksDialog::FindLocksDialog(Deployment* deployment, const ProblemWatch& problems, QWidget* parent)
    : QDialog(parent)
    , m_deployment(deployment)
    , m_problems(problems)
    , m_summary(new QLabel(this))
    , m_leftOut(textLabel({}, this))
    , m_progress(new QProgressBar(this))
    , m_message(new MessageStrip(this))
    , m_list(new QTreeWidget(this))
    , m_watch(new QPushButton(tr("&Watch these"), this))
    , m_again(new QPushButton(tr("Search a&gain"), this))
    , m_close(new QPushButton(tr("&Close"), this))
{
    build();
    connect(m_list, &QTreeWidget::itemChanged, this, &FindLocksDialog::updateButtons);
    connect(&problems, &ProblemWatch::changed, this, &FindLocksDialog::showLeftOutGroups);
    connect(m_watch, &QPushButton::clicked, this, [this] { Q_EMIT watchRequested(checkedMatches()); });
    connect(m_again, &QPushButton::clicked, this, &FindLocksDialog::look);
    connect(m_close, &QPushButton::clicked, this, &FindLocksDialog::reject);
    look();
}

void FindLocksDialog::build()
{
    setWindowTitle(tr("Discover key patterns"));
    resize(fitToScreen(*this, { 760, 460 }));
    setMinimumWidth(fitToScreen(*this, { 660, 0 }).width()); // or the other columns leave the patterns no room
    auto* explanation
        = new QLabel(tr("These patterns come from the locks seen so far and from a sample of the keyspace. Only the "
                        "checked patterns will be watched. Nothing is changed on the server."),
            this);
    explanation->setWordWrap(true);
    m_summary->setWordWrap(true);
    m_leftOut->setObjectName(QStringLiteral("leftOutGroups"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(6);
    m_progress->setAccessibleName(tr("Searching for locks"));
    buildList();
    auto* buttons = new QDialogButtonBox(this);
    buttons->addButton(m_watch, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_again, QDialogButtonBox::ActionRole);
    buttons->addButton(m_close, QDialogButtonBox::RejectRole);
    m_watch->setDefault(true);
    markPrimary(m_watch);
    m_again->setAutoDefault(false);
    m_close->setAutoDefault(false);
    addParts(
        new QVBoxLayout(this), { explanation, m_progress, m_message, { m_list, 1 }, m_summary, m_leftOut, buttons });
}

void FindLocksDialog::buildList()
{
    setUpList(m_list, tr("Patterns found"),
        { tr("Pattern"), tr("Library"), tr("In the sample"), tr("Confidence"), tr("Without TTL"), tr("Acquisitions") });
    m_list->setItemDelegateForColumn(ConfidenceColumn, new ConfidenceBar(m_list));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(PatternColumn, QHeaderView::Stretch);
    markShortenedColumns(m_list, { PatternColumn });
}

void FindLocksDialog::look()
{
    if (!m_deployment || m_busy)
        return;
    m_list->clear();
    m_message->clear();
    m_summary->setText(tr("Sampling keys…"));
    setBusy(true);
    onFinished(m_deployment->discover({}), this, [this](const Result<DiscoveryReport>& report) {
        setBusy(false);
        showReport(report);
    });
}

void FindLocksDialog::showReport(const Result<DiscoveryReport>& report)
{
    if (!report) {
        m_summary->clear();
        if (report.error().kind != ErrorKind::Cancelled)
            m_message->showError(report.error());
        return;
    }
    const QList<OfferedPattern> offers = offeredPatterns(report->proposals, seenLockGroupsOf(m_problems.account()));
    for (const OfferedPattern& offer : offers)
        addPattern(offer);
    const QString advice = tr("Search again while locks are held, or connect to another database on this server.");
    if (offers.isEmpty())
        m_message->showMessage(Tone::Info, tr("No lock patterns were found."), advice);
    const Completeness& whole = report->server.completeness;
    const QString counts = tr("%L1 of %L2 keys scanned, %L3 read", nullptr, pluralCount(whole.keysExpected))
                               .arg(whole.keysScanned)
                               .arg(whole.keysExpected)
                               .arg(report->keysRead);
    const Coverage coverage = coverageOf(*report);
    m_summary->setText(coverage.isComplete() ? tr("Complete: %1").arg(counts) : tr("Sample only: %1").arg(counts));
    if (!coverage.blindSpots().isEmpty())
        m_message->showMessage(coverage.isComplete() ? Tone::Info : Tone::Warning,
            offers.isEmpty() ? tr("No lock patterns were found in the keys that were read.")
                             : tr("Some keys were not read."),
            offers.isEmpty() ? coverage.summary() + u'\n' + advice : coverage.summary());
    if (m_list->topLevelItemCount() > 0)
        m_list->setCurrentItem(m_list->topLevelItem(0));
    m_list->setFocus();
    updateButtons();
}

void FindLocksDialog::addPattern(const OfferedPattern& offer)
{
    const PatternProposal& proposal = offer.proposal;
    const auto sampled = [&offer](const QString& text) { return offer.isSampled ? text : unknownFigure(); };
    auto* item = new QTreeWidgetItem(
        { displayText(proposal.match, longestPattern), FamilyRegistry::instance().name(proposal.family),
            locale().toString(proposal.count), sampled(tr("%L1 %").arg(qRound(proposal.confidence * 100))),
            sampled(locale().toString(proposal.noTtl)), locale().toString(offer.acquisitions) });
    item->setData(PatternColumn, matchRole, proposal.match);
    item->setCheckState(PatternColumn, offer.isRecommended ? Qt::Checked : Qt::Unchecked);
    item->setData(ConfidenceColumn, ConfidenceBar::shareRole, double(proposal.confidence));
    for (const int column : { CountColumn, NoTtlColumn, AcquisitionsColumn })
        item->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);

    QStringList examples;
    for (const QByteArray& key : proposal.examples)
        examples += displayText(key, longestPattern);
    for (int column = 0; column < proposalColumnCount; ++column)
        item->setToolTip(column, plainTip(tr("For example:\n%1").arg(examples.join(QLatin1Char('\n')))));
    item->setData(PatternColumn, Qt::AccessibleTextRole,
        tr("%1: library %2, %3 locks seen, confidence %4", nullptr,
            item->text(CountColumn) == QLatin1StringView("1") ? 1 : 2)
            .arg(item->text(PatternColumn), item->text(ProposedFamilyColumn), item->text(CountColumn),
                item->text(ConfidenceColumn)));
    m_list->addTopLevelItem(item);
}

QList<QByteArray> FindLocksDialog::checkedMatches() const
{
    QList<QByteArray> matches;
    QSet<QByteArray> known;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        const QTreeWidgetItem* item = m_list->topLevelItem(row);
        const QByteArray match = item->data(PatternColumn, matchRole).toByteArray();
        if (item->checkState(PatternColumn) != Qt::Checked || known.contains(match))
            continue;
        known.insert(match);
        matches.append(match);
    }
    return matches;
}

void FindLocksDialog::setBusy(bool busy)
{
    m_busy = busy;
    m_progress->setVisible(busy);
    updateButtons();
}

void FindLocksDialog::updateButtons()
{
    m_watch->setEnabled(!m_busy && !checkedMatches().isEmpty());
    m_again->setEnabled(!m_busy && m_deployment);
    showLeftOutGroups();
}

void FindLocksDialog::showLeftOutGroups()
{
    constexpr qsizetype mostNamed = 5;
    constexpr int longestName = 40;
    const QList<SeenLockGroup> groups = groupsLeftOutBy(checkedMatches(), seenLockGroupsOf(m_problems.account()));
    QStringList names;
    for (const SeenLockGroup& group : groups)
        names += group.name.isEmpty() ? tr("(other groups)") : displayText(group.name, longestName);

    const QString listed = names.mid(0, mostNamed).join(u", ") + (names.size() > mostNamed ? u", …" : u"");
    m_leftOut->setText(names.isEmpty()
            ? tr("All groups seen so far stay watched.")
            : tr("%Ln groups would no longer be watched: %1", nullptr, pluralCount(names.size())).arg(listed));
    m_leftOut->setToolTip(plainTip(names.join(u'\n')));
    m_leftOut->setVisible(m_list->topLevelItemCount() > 0);
}

void FindLocksDialog::reject()
{
    if (m_busy && m_deployment)
        m_deployment->cancelDiscovery();
    QDialog::reject();
}

} // namespace lockscope

#include "moc_findlocksdialog.cpp"
