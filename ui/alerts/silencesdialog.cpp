// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/silencesdialog.h"

#include "common/locktext.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/screenroom.h"
#include "common/widgets/shortening.h"
#include "common/widgets/tonelabel.h"
#include "common/widgets/viewsetup.h"
#include "deployment/alertwatch.h"
#include "table/filterterms.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSysInfo>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr QSize silencesSize { 680, 440 };
constexpr qint64 silentHourMs = 3'600'000;

enum SilenceColumn { MatchColumn, UntilColumn, ReasonColumn, ByColumn };

/// What covers a notice, the narrowest first.
QStringList matchesFor(const Notice& notice)
{
    QStringList matches;
    const NoticedLock lock = notice.locks.value(0);
    if (notice.keyCount == 1 && !notice.locks.isEmpty())
        matches += exactKeyTerm(lock.key) + QStringLiteral(" db==") + QString::number(lock.database);
    // The holder of an alert is the first part of its locks' owner.
    const QString firstPart = notice.holder + QStringLiteral(" \u00B7 ");
    if (!notice.holder.isEmpty() && lock.holder == notice.holder)
        matches += exactHolderTerm(notice.holder.toUtf8());
    else if (!notice.holder.isEmpty() && lock.holder.startsWith(firstPart))
        matches += holderPrefixTerm(firstPart.toUtf8());
    matches += notice.rule;
    return matches;
}

QString userName()
{
    return qEnvironmentVariable("USER", qEnvironmentVariable("LOGNAME")) + QLatin1Char('@')
        + QSysInfo::machineHostName();
}

} // namespace

SilencesDialog::SilencesDialog(AlertWatch& alerts, const Notice* about, QWidget* parent)
    : EnterSafeDialog(parent)
    , m_alerts(alerts)
    , m_match(new QComboBox(this))
    , m_preview(new ToneLabel({}, Tone::Neutral, this))
    , m_time(new QComboBox(this))
    , m_reason(new QLineEdit(this))
    , m_message(new MessageStrip(this))
    , m_listTitle(new QLabel(this))
    , m_list(new QTreeWidget(this))
    , m_add(new QPushButton(tr("&Silence"), this))
    , m_end(new QPushButton(tr("&Expire now"), this))
    , m_close(new QPushButton(tr("&Close"), this))
{
    build();
    if (about)
        m_match->addItems(matchesFor(*about));
    (about ? static_cast<QWidget*>(m_reason) : m_match)->setFocus();
    connect(m_add, &QPushButton::clicked, this, &SilencesDialog::add);
    connect(m_end, &QPushButton::clicked, this, &SilencesDialog::end);
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_match, &QComboBox::editTextChanged, this, &SilencesDialog::checkMatch);
    connect(&m_alerts, &AlertWatch::silencePreviewed, this, [this](const QString& match, const QString& text) {
        if (match == m_match->currentText().trimmed())
            m_preview->setText(text);
    });
    connect(m_reason, &QLineEdit::textChanged, this, &SilencesDialog::updateButtons);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &SilencesDialog::updateButtons);
    fill();
    checkMatch();
}

void SilencesDialog::checkMatch()
{
    Silence silence;
    silence.match = m_match->currentText().trimmed();
    const Result<QString> selector
        = silenceSelector(silence.match, m_alerts.silenceableRules(), alertedKeys(m_alerts.notices()));
    m_selector = selector && !silence.match.isEmpty() ? std::optional(*selector) : std::nullopt;
    m_preview->setTone(selector ? Tone::Neutral : Tone::Danger);
    m_preview->setText(selector ? QString() : selector.error().detail);
    if (m_selector) {
        silence.selector = *m_selector;
        m_alerts.previewSilence(silence);
    }
    updateButtons();
}

void SilencesDialog::build()
{
    setWindowTitle(tr("Silences"));
    resize(fitToScreen(*this, silencesSize));
    m_match->setEditable(true);
    m_match->setObjectName(QStringLiteral("silenceMatch"));
    m_match->lineEdit()->setPlaceholderText(tr("a rule name or a lock filter"));
    for (const int hours : { 1, 2, 8, 24, 7 * 24 })
        m_time->addItem(
            hours < 48 ? tr("%Ln hours", nullptr, hours) : tr("%Ln days", nullptr, hours / 24), hours * silentHourMs);
    m_time->setCurrentIndex(1);
    m_reason->setObjectName(QStringLiteral("silenceReason"));
    m_reason->setPlaceholderText(tr("for example INC-118, planned maintenance"));
    m_list->setObjectName(QStringLiteral("silenceList"));
    setUpList(m_list, tr("Matches"), { tr("Match"), tr("Until"), tr("Reason"), tr("By") });
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(ReasonColumn, QHeaderView::Stretch);
    markShortenedColumns(m_list, { ReasonColumn });
    m_list->header()->setStretchLastSection(false);
    m_add->setObjectName(QStringLiteral("addSilence"));
    m_add->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_end->setObjectName(QStringLiteral("endSilence"));
    for (QPushButton* button : { m_add, m_end, m_close })
        button->setAutoDefault(false);
    auto* form = new QFormLayout;
    form->addRow(tr("&Match:"), m_match);
    m_preview->setObjectName(QStringLiteral("silencePreview"));
    m_preview->setAlignment(Qt::AlignTop);
    m_preview->setFixedHeight(3 * m_preview->fontMetrics().lineSpacing());
    form->addRow(tr("&For:"), m_time);
    form->addRow(tr("&Reason (required):"), m_reason);
    auto* action = addParts(spacedLayout<QHBoxLayout>(paneMargin), { { m_add, 0, Qt::AlignTop }, { m_preview, 1 } });
    form->addRow(QString(), action);
    auto* buttons = addParts(new QHBoxLayout, { m_end, boxStretch(), m_close });
    auto* layout = addParts(new QVBoxLayout(this), { form, m_message });
    layout->addSpacing(layout->spacing());
    addParts(layout, { m_listTitle, { m_list, 1 }, buttons });
}

void SilencesDialog::add()
{
    Silence silence;
    silence.match = m_match->currentText().trimmed();
    silence.selector = m_selector.value_or(QString());
    silence.madeMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    silence.untilMs = silence.madeMs + m_time->currentData().toLongLong();
    silence.reason = m_reason->text().trimmed();
    silence.by = userName();
    if (const Status added = m_alerts.addSilence(silence); !added)
        return m_message->showError(added.error());
    m_message->clear();
    m_reason->clear();
    fill();
}

void SilencesDialog::end()
{
    const QTreeWidgetItem* item = m_list->currentItem();
    if (!item)
        return;
    Silence silence;
    silence.match = item->text(MatchColumn);
    silence.madeMs = silence.untilMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    if (const Status ended = m_alerts.addSilence(silence); !ended)
        return m_message->showError(ended.error());
    fill();
}

void SilencesDialog::fill()
{
    m_list->clear();
    m_listTitle->setText(m_alerts.silences().isEmpty() ? tr("There are no active silences.") : tr("Active silences:"));
    for (const Silence& silence : m_alerts.silences()) {
        auto* item = new QTreeWidgetItem;
        item->setText(MatchColumn, silence.match);
        item->setText(UntilColumn, wallTimeText(silence.untilMs).section(QLatin1Char('.'), 0, 0));
        item->setText(ReasonColumn, silence.reason);
        item->setToolTip(ReasonColumn, plainTip(silence.reason));
        item->setText(ByColumn, silence.by);
        m_list->addTopLevelItem(item);
    }
    updateButtons();
}

void SilencesDialog::updateButtons()
{
    m_add->setEnabled(m_selector && !m_reason->text().trimmed().isEmpty());
    m_end->setEnabled(m_list->currentItem());
}

} // namespace lockscope
