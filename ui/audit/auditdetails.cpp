// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditdetails.h"

#include "audit/auditlabels.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/environmentstrip.h"
#include "common/widgets/labels.h"

#include <QGridLayout>
#include <QLabel>

namespace lockscope {

namespace {

QString shown(const QString& text) { return displayText(text.toUtf8()); }

QString fingerprints(const AuditEntry& entry)
{
    if (entry.outcomeFingerprint.isEmpty() || entry.outcomeFingerprint == entry.tokenFingerprint)
        return entry.tokenFingerprint.isEmpty() && entry.key.size() > 0 ? AuditDetails::tr("not recorded")
                                                                        : entry.tokenFingerprint;
    if (entry.tokenFingerprint.isEmpty())
        return entry.outcomeFingerprint;
    return AuditDetails::tr("%1, found %2").arg(entry.tokenFingerprint, entry.outcomeFingerprint);
}

QString oldValueText(const AuditEntry& entry)
{
    const QString ttl = entry.ttlMs >= 0
        ? AuditDetails::tr("TTL was %1 at the time of the action").arg(durationText(Milliseconds(entry.ttlMs)))
        : entry.ttlMs == -1 ? AuditDetails::tr("no TTL")
                            : QString();
    QStringList parts;
    if (!entry.type.isEmpty())
        parts += entry.type;
    if (!ttl.isEmpty())
        parts += ttl;
    if (entry.oldValueState == OldValueState::Kept)
        parts += AuditDetails::tr("saved for restore");
    else if (entry.oldValueState != OldValueState::None)
        parts += whyNoRestore(entry);
    return parts.join(QStringLiteral(" \u00b7 "));
}

QString nodesText(const AuditEntry& entry)
{
    QStringList lines;
    for (const AuditNodeResult& node : entry.nodes) {
        QString line = shown(node.node) + QStringLiteral(": ") + auditOutcomeTitle(QString::fromUtf8(node.outcome));
        if (!node.error.isEmpty())
            line += QStringLiteral(" \u2013 ") + shown(node.error);
        lines += line;
    }
    return lines.join(QLatin1Char('\n'));
}

QString aftermathText(const AuditEntry& entry, const NextHolders& names)
{
    if (!entry.aftermath)
        return {};
    if (entry.aftermath->afterMs < 0)
        return AuditDetails::tr("none seen within %1").arg(durationText(Milliseconds(entry.aftermath->watchedMs)));
    const QString delay = measuredLengthText(entry.aftermath->afterMs);
    const QString& print = entry.aftermath->nextFingerprint;
    if (print.isEmpty())
        return AuditDetails::tr("an unidentified client after %1").arg(delay);
    const QString name = names.nameOf(print);
    return AuditDetails::tr("%1 after %2").arg(name.isEmpty() ? print : QString(name + u" (" + print + u')'), delay);
}

QString relatedText(const AuditEntry& entry)
{
    QStringList parts;
    if (entry.relatedId > 0)
        parts += AuditDetails::tr("restores entry %1").arg(entry.relatedId);
    if (entry.restoredBy > 0)
        parts += AuditDetails::tr("restored by entry %1").arg(entry.restoredBy);
    return parts.join(QStringLiteral(", "));
}

} // namespace

AuditDetails::AuditDetails(QWidget* parent)
    : QScrollArea(parent)
    , m_facts(new QWidget(this))
{
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setAccessibleName(tr("Entry"));
    // A grid: QFormLayout of Qt 6.4 writes beyond its arrays when rows with wrapped text are hidden.
    auto* grid = new QGridLayout(m_facts);
    grid->setContentsMargins({});
    grid->setHorizontalSpacing(10);
    grid->setColumnStretch(1, 1);
    for (const QString& title :
        { tr("Entry:"), tr("Time:"), tr("Action:"), tr("Key:"), tr("Library:"), tr("Fingerprint:"), tr("Outcome:"),
            tr("Error:"), tr("Per node:"), tr("Next holder:"), tr("Reason:"), tr("Ticket:"), tr("Who:"),
            tr("Redis user:"), tr("Server:"), tr("Environment:"), tr("Before:"), tr("Related:") }) {
        QLabel* value = textLabel({}, m_facts);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        value->setAccessibleName(title);
        QLabel* label = mutedLabel(title, m_facts);
        const int row = int(m_values.size());
        grid->addWidget(label, row, 0, Qt::AlignTop | Qt::AlignLeading);
        grid->addWidget(value, row, 1, Qt::AlignTop);
        m_titles.push_back(label);
        m_values.push_back(value);
    }
    auto* content = new QWidget(this);
    addParts(new QVBoxLayout(content), { m_facts, boxStretch() });
    setWidget(content);
    m_facts->hide();
}

void AuditDetails::showEntry(const AuditEntry* entry, const NextHolders& names)
{
    m_facts->setVisible(entry);
    if (!entry)
        return;

    constexpr int longestBatchKey = 80;
    // A batch shows only what its entries have in common.
    const bool isBatch = auditEntryCount(*entry) > 1;
    const auto own = [isBatch](const QString& text) { return isBatch ? QString() : text; };
    size_t line = 0;
    for (const QString& text :
        { own(QString::number(entry->id)), wallTimeText(entry->atMs), auditActionTitle(entry->action),
            isBatch ? auditKeysText(*entry, longestBatchKey) : displayText(entry->key), own(entry->family),
            own(fingerprints(*entry)), auditOutcomesText(*entry), own(shown(entry->error)), own(nodesText(*entry)),
            own(aftermathText(*entry, names)), shown(entry->reason), shown(entry->ticket),
            shown(entry->osUser + QLatin1Char('@') + entry->host), shown(entry->redisUser),
            QStringLiteral("%1, db %2").arg(shown(entry->server), QString::number(entry->database)),
            environmentWord(environmentByName(entry->environment).value_or(Environment::Unspecified)),
            own(oldValueText(*entry)), own(relatedText(*entry)) }) {
        m_values[line]->setText(text);
        m_values[line]->setHidden(text.isEmpty());
        m_titles[line++]->setHidden(text.isEmpty());
    }
}

} // namespace lockscope
