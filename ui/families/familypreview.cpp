// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familypreview.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "deployment/deployment.h"
#include "errors/errortext.h"
#include "families/declarationpreview.h"
#include "families/declared/declaredfamily.h"
#include "families/model/serialisedtext.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto previewTypingPause = 900ms;
constexpr int longestKey = 200;

enum PreviewColumn {
    PreviewKeyColumn,
    FamilyColumn,
    VerdictColumn,
    TokenColumn,
    OwnerColumn,
    TtlColumn,
    previewColumnCount
};

QString verdictOf(const FamilySighting& sighting, const FamilyRegistry& registry)
{
    if (sighting.recognised)
        return FamilyPreview::tr("matches");
    if (*sighting.objection)
        return QCoreApplication::translate("lockscope::FamilyFile", sighting.objection);
    return sighting.takenBy == FamilyId::None
        ? FamilyPreview::tr("the key belongs to another library's lock")
        : FamilyPreview::tr("%1 is a better match").arg(registry.name(sighting.takenBy));
}

void addPreviewRow(QTreeWidget& list, const QStringList& cells, bool isMatch)
{
    auto* item = new QTreeWidgetItem(cells);
    item->setIcon(VerdictColumn, themedIcon(isMatch ? QStringLiteral("check") : QStringLiteral("warning")));
    item->setTextAlignment(TtlColumn, Qt::AlignRight | Qt::AlignVCenter);
    for (int column = 0; column < previewColumnCount; ++column)
        item->setToolTip(column, plainTip(item->text(column)));
    list.addTopLevelItem(item);
}

} // namespace

FamilyPreview::FamilyPreview(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_summary(new QLabel(this))
    , m_progress(new QProgressBar(this))
    , m_again(new QPushButton(tr("Search a&gain"), this))
    , m_list(new QTreeWidget(this))
{
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(90, 6);
    m_progress->setAccessibleName(tr("Searching for matches"));
    m_again->setAutoDefault(false);
    makeParagraph(m_summary);
    setUpList(m_list, tr("Keys that the declarations match"),
        { tr("Key"), tr("Section"), tr("Verdict"), tr("Token"), tr("Owner"), tr("TTL") });
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::Interactive);
    for (const int column : { PreviewKeyColumn, VerdictColumn })
        m_list->header()->setSectionResizeMode(column, QHeaderView::Stretch);
    for (const auto& [column, width] :
        { std::pair { FamilyColumn, 90 }, { TokenColumn, 110 }, { OwnerColumn, 110 }, { TtlColumn, 60 } })
        m_list->setColumnWidth(column, width);
    fitColumnsToText(m_list, { PreviewKeyColumn, FamilyColumn, TokenColumn, OwnerColumn });
    auto* top = addParts(new QHBoxLayout, { { m_summary, 1 }, m_progress, m_again });
    addParts(flushLayout<QVBoxLayout>(this), { top, { m_list, 1 } });
    setUpSingleShot(m_pause, previewTypingPause, this, &FamilyPreview::look);
    connect(m_again, &QPushButton::clicked, this, &FamilyPreview::look);
    connect(&session, &Session::deploymentChanged, this, [this] {
        m_list->clear();
        setBusy(false);
        look();
    });
    setBusy(false);
}

void FamilyPreview::setRegistry(std::shared_ptr<const FamilyRegistry> registry)
{
    m_registry = std::move(registry);
    m_stale = true;
    setBusy(m_busy);
    if (!m_registry) {
        m_pause.stop();
        say(m_list->topLevelItemCount() > 0 ? tr("Showing matches for the last valid version of your declarations:")
                                            : tr("Fix the errors to see matches."));
        return;
    }
    m_pause.start();
}

void FamilyPreview::look()
{
    m_pause.stop();
    if (!m_registry)
        return;
    const DiscoveryOptions options = previewOptions(m_registry);
    if (options.matches.isEmpty()) {
        m_list->clear();
        say(tr("No families are declared yet. To try the example, remove the # at the start of its lines."));
        return;
    }
    if (!m_session.deployment()) {
        m_list->clear();
        say(tr("Connect to a server to see which of its keys match."));
        return;
    }
    if (m_busy)
        return; // it looks again when the answer is there
    m_stale = false;
    setBusy(true);
    say(tr("Sampling keys…"));
    onFinished(m_session.deployment()->discover(options), this,
        [this, registry = m_registry, asked = m_session.deployment()](const Result<DiscoveryReport>& report) {
            if (asked != m_session.deployment())
                return;
            setBusy(false);
            show(report, *registry);
            if (m_stale && m_registry)
                m_pause.start();
        });
}

void FamilyPreview::show(const Result<DiscoveryReport>& report, const FamilyRegistry& registry)
{
    if (!report) {
        say(report.error().kind == ErrorKind::Cancelled ? tr("This search was superseded by a newer one.")
                                                        : errorMessage(report.error()));
        return;
    }
    m_list->clear();
    qsizetype matching = report->groupSightings.size();
    for (const FamilySighting& sighting : report->sightings) {
        addSighting(sighting, registry);
        matching += sighting.recognised ? 1 : 0;
    }
    for (const GroupSighting& sighting : report->groupSightings) {
        addPreviewRow(*m_list,
            { displayText(sighting.key, longestKey), QString::fromLatin1(sighting.group),
                sighting.isLock ? tr("in the group, and listed as a lock") : tr("in the group, but not listed"), {}, {},
                sighting.ttlMs < 0 ? QString() : durationText(Milliseconds(sighting.ttlMs)) },
            true);
    }
    const Completeness& whole = report->server.completeness;
    const bool complete = isPreviewComplete(*report);
    const QString counts = tr("%L1 of %L2 keys scanned", nullptr, pluralCount(whole.keysExpected))
                               .arg(whole.keysScanned)
                               .arg(whole.keysExpected);
    const QString found = tr("%L1 matching").arg(matching);
    QString text = (complete ? tr("Complete: %1, %2") : tr("Sample only: %1, %2")).arg(found, counts);
    QStringList without;
    for (const auto all = unmatchedDeclarations(registry, *report); const UnmatchedDeclaration& declared : all)
        without += QString::fromLatin1(declared.name);
    if (!without.isEmpty())
        text += QLatin1Char('\n') + tr("No keys match these sections: %1").arg(without.join(QStringLiteral(", ")));
    say(text);
}

void FamilyPreview::addSighting(const FamilySighting& sighting, const FamilyRegistry& registry)
{
    QString token = displayToken(sighting.token, longestKey);
    if (sighting.holders > 1)
        token = tr("%1 and %Ln more", nullptr, int(sighting.holders - 1)).arg(token);
    addPreviewRow(*m_list,
        { displayText(sighting.key, longestKey), registry.name(sighting.family), verdictOf(sighting, registry), token,
            sighting.owner, sighting.ttlMs < 0 ? tr("none") : durationText(Milliseconds(sighting.ttlMs)) },
        sighting.recognised);
}

void FamilyPreview::setBusy(bool busy)
{
    m_busy = busy;
    m_progress->setVisible(busy);
    m_again->setEnabled(!busy && m_session.deployment() && m_registry);
}

void FamilyPreview::say(const QString& text) { m_summary->setText(text); }

} // namespace lockscope

#include "moc_familypreview.cpp"
