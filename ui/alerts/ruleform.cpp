// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/ruleform.h"

#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/formrow.h"
#include "common/widgets/labels.h"
#include "common/widgets/taborder.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScopedValueRollback>
#include <QSpinBox>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

struct ConditionChoice {
    const char* title;
    int number; ///< proposed; -1: the condition takes none
};
/// In the order of AlertCondition.
constexpr std::array<ConditionChoice, alertConditionCount> conditionChoices { {
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "At least one lock matches the filter"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A lock is held much longer than usual"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "The holder has disconnected"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "Missed renewals reach"), 2 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "Blocked waiters reach"), 10 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A fencing token decreases"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "The server loses a lock that is in use"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "The number of locks is above"), 100 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "The number of locks is below"), 1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A lock has no TTL"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "Consecutive expiries reach"), 3 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "Other clients keep polling for a lock"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A trace finds a deadlock"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A lock is stuck, and no other default rule applies"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "The server refuses writes"), -1 },
    { QT_TRANSLATE_NOOP("lockscope::RuleForm", "A trace finds another critical problem"), -1 },
} };
static_assert(conditionChoices.back().title != nullptr);

template <typename Field> Field* ruleField(const char* name, const QString& title, QWidget* parent)
{
    auto* field = new Field(parent);
    field->setObjectName(QString::fromLatin1(name));
    field->setAccessibleName(title);
    return field;
}

QString ruleWaitText(Milliseconds wait)
{
    const qint64 seconds = wait.count() / 1000;
    return seconds > 0 && seconds % 60 == 0 ? QStringLiteral("%1m").arg(seconds / 60)
                                            : QStringLiteral("%1s").arg(seconds);
}

} // namespace

RuleForm::RuleForm(QWidget* parent)
    : QWidget(parent)
    , m_rules(ruleField<QComboBox>("ruleChoice", tr("Rule"), this))
    , m_remove(new QPushButton(this))
    , m_name(ruleField<QLineEdit>("ruleName", tr("Name"), this))
    , m_nameError(textLabel(tr("The name must be unique and at most 40 characters long. Use only letters, digits, "
                               "hyphens, underscores and periods."),
          this))
    , m_enabled(new QCheckBox(tr("E&nabled"), this))
    , m_filter(ruleField<QLineEdit>("ruleFilter", tr("Filter"), this))
    , m_condition(ruleField<QComboBox>("ruleCondition", tr("Condition"), this))
    , m_number(ruleField<QSpinBox>("ruleNumber", tr("Threshold"), this))
    , m_wait(ruleField<QLineEdit>("ruleWait", tr("Fire after"), this))
    , m_severity(ruleField<QComboBox>("ruleSeverity", tr("Severity"), this))
    , m_about(ruleField<QLineEdit>("ruleAbout", tr("Description"), this))
{
    m_enabled->setObjectName(QStringLiteral("ruleEnabled"));
    m_filter->setPlaceholderText(tr("All locks, or a filter such as lock:invoice:* held>10m"));
    m_wait->setToolTip(tr("How long the condition must be true before the alert fires, such as 30s or 5m"));
    m_severity->addItems({ tr("Info"), tr("Warning"), tr("Critical") });
    auto* name = addParts(new QHBoxLayout, { { m_name, 1 }, m_enabled });
    auto* timing = spacedLayout<QHBoxLayout>(controlSpacing);
    addParts(timing, { { m_wait, 1 }, new QLabel(tr("Severity:"), this), { m_severity, 1 } });
    auto* form = new QFormLayout(this);
    form->addRow(tr("Rule:"), buildChoice());
    form->addRow(tr("Name:"), name);
    addBareRow(form, m_nameError);
    form->addRow(tr("Filter:"), m_filter);
    form->addRow(tr("Condition:"), buildCondition());
    form->addRow(tr("Fire after:"), timing);
    form->addRow(tr("Description:"), m_about);
    orderTabs(form);
    wire();
    setText({});
}

QLayout* RuleForm::buildChoice()
{
    auto* add = new QPushButton(tr("Ne&w rule"), this);
    add->setObjectName(QStringLiteral("newRule"));
    m_remove->setObjectName(QStringLiteral("removeRule"));
    connect(add, &QPushButton::clicked, this, [this] { addRule({}); });
    connect(m_remove, &QPushButton::clicked, this, [this] {
        m_text.remove(m_current);
        listRules();
        showRule();
        publish();
    });
    auto* row = new QHBoxLayout;
    row->addWidget(m_rules, 1);
    for (QPushButton* button : { add, m_remove }) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    return row;
}

QLayout* RuleForm::buildCondition()
{
    for (const ConditionChoice& choice : conditionChoices)
        m_condition->addItem(tr(choice.title));
    m_condition->setMaxVisibleItems(alertConditionCount);
    m_number->setRange(0, 1'000'000'000);
    return addParts(new QHBoxLayout, { { m_condition, 1 }, m_number });
}

void RuleForm::wire()
{
    connect(m_rules, &QComboBox::currentIndexChanged, this, [this] {
        if (m_isFilling)
            return;
        m_current = m_rules->currentData().toString();
        showRule();
        Q_EMIT currentRuleChanged();
    });
    connect(m_name, &QLineEdit::textEdited, this, &RuleForm::rename);
    connect(m_filter, &QLineEdit::textEdited, this, &RuleForm::setFilter);
    connect(m_wait, &QLineEdit::textEdited, this, [this](const QString& text) { set("for", text); });
    connect(m_about, &QLineEdit::textEdited, this, [this](const QString& text) { set("about", text); });
    connect(m_enabled, &QCheckBox::toggled, this,
        [this](bool isOn) { set("enabled", isOn ? QString() : QStringLiteral("no")); });
    connect(m_severity, &QComboBox::currentIndexChanged, this,
        [this](int index) { set("severity", alertSeverityName(AlertSeverity(index))); });
    connect(m_number, &QSpinBox::valueChanged, this, [this] { set("condition", conditionText()); });
    connect(m_condition, &QComboBox::currentIndexChanged, this, [this] {
        showCondition();
        set("condition", conditionText());
    });
}

void RuleForm::setText(const QString& text)
{
    if (text == m_text.text() && !m_current.isEmpty())
        return;
    m_text = RulesText(text);
    // A default rule is shown only for want of another, unless the user has chosen it.
    if (!isVisible() && !m_text.names().contains(m_current))
        m_current.clear();
    listRules();
    showRule();
}

void RuleForm::addRule(const QString& filter)
{
    const QStringList names = m_text.names();
    int number = 0;
    do
        m_current = QStringLiteral("filter-%1").arg(++number);
    while (names.contains(m_current));
    if (filter.isEmpty())
        m_text.setValue(m_current, QStringLiteral("condition"), alertConditionName(AlertCondition::Any));
    m_text.setValue(m_current, QStringLiteral("filter"), filter);
    m_text.setValue(m_current, QStringLiteral("for"), QStringLiteral("1m"));
    m_text.setValue(m_current, QStringLiteral("severity"), alertSeverityName(AlertSeverity::Warning));
    listRules();
    showRule();
    publish();
    m_name->selectAll();
    m_name->setFocus();
}

const AlertRule* RuleForm::shippedRule() const
{
    const auto found = std::ranges::find(m_shipped, m_current, &AlertRule::name);
    if (found == m_shipped.end())
        return nullptr;
    // The parser knows when a section of this name replaces the default rule instead of changing it.
    const QList<AlertRule> parsed = parseAlertFile(m_text.text().toUtf8()).rules;
    return parsed.at(found - m_shipped.begin()).isShipped ? &*found : nullptr;
}

void RuleForm::listRules()
{
    const QScopedValueRollback filling(m_isFilling, true);
    m_rules->clear();
    const QStringList names = m_text.names();
    for (const QString& name : names) {
        if (std::ranges::count(m_shipped, name, &AlertRule::name) == 0)
            m_rules->addItem(name, name);
    }
    for (const AlertRule& rule : m_shipped)
        m_rules->addItem(tr("%1 (default rule)").arg(rule.name), rule.name);
    m_rules->setCurrentIndex(std::max(0, m_rules->findData(m_current)));
    m_current = m_rules->currentData().toString();
}

// Text fields show what is written, even if it is invalid; the choices show what the parser made of it.
void RuleForm::showRule()
{
    const QScopedValueRollback filling(m_isFilling, true);
    const QList<AlertRule> parsed = parseAlertFile(m_text.text().toUtf8()).rules;
    const auto found = std::ranges::find(parsed, m_current, &AlertRule::name);
    const AlertRule rule = found == parsed.end() ? AlertRule() : *found;
    const AlertRule* shipped = shippedRule();
    const auto written = [this](const char* key) { return m_text.value(m_current, QString::fromLatin1(key)); };
    m_name->setText(m_current);
    m_name->setEnabled(!shipped);
    m_nameError->hide();
    m_enabled->setChecked(rule.isOn);
    m_filter->setText(written("filter").value_or(rule.filterText));
    m_condition->setCurrentIndex(int(rule.condition));
    m_condition->setEnabled(!shipped);
    showCondition();
    m_number->setValue(int(rule.number));
    m_wait->setText(written("for").value_or(QString()));
    m_wait->setPlaceholderText(tr("%1 (default)").arg(ruleWaitText(shipped ? shipped->wait : Milliseconds(0))));
    m_severity->setCurrentIndex(int(rule.severity));
    m_about->setText(written("about").value_or(QString()));
    m_about->setPlaceholderText(shipped
            ? QCoreApplication::translate("lockscope::Alerts", shipped->about.toUtf8().constData())
            : tr("Optional"));
    m_remove->setText(shipped ? tr("R&eset") : tr("D&elete"));
    m_remove->setEnabled(m_text.names().contains(m_current));
}

void RuleForm::showCondition()
{
    const QScopedValueRollback filling(m_isFilling, true);
    const int number = conditionChoices[size_t(m_condition->currentIndex())].number;
    m_number->setHidden(number < 0);
    m_number->setValue(number);
}

QString RuleForm::conditionText() const
{
    const QString name = alertConditionName(AlertCondition(m_condition->currentIndex()));
    return m_number->isHidden() ? name : QStringLiteral("%1 %2").arg(name).arg(m_number->value());
}

void RuleForm::set(const char* key, const QString& value)
{
    if (m_isFilling)
        return;
    m_text.setValue(m_current, QString::fromLatin1(key), value);
    publish();
}

void RuleForm::setFilter(const QString& filter)
{
    const AlertRule* shipped = shippedRule();
    const bool isEmpty = filter.trimmed().isEmpty();
    // A rule needs a filter or a condition, and some default rules lose their condition when they get only a filter.
    if (shipped || isEmpty)
        m_text.setValue(m_current, QStringLiteral("condition"), conditionText());
    // Without an entry, a default rule would return to its own filter.
    set("filter", isEmpty && shipped && !shipped->filterText.isEmpty() ? QStringLiteral("*") : filter);
}

void RuleForm::rename(const QString& name)
{
    static const QRegularExpression form(QStringLiteral("\\A[A-Za-z0-9][A-Za-z0-9._-]{0,39}\\z"));
    const bool isValid = name == m_current || (form.match(name).hasMatch() && m_rules->findData(name) < 0);
    m_nameError->setHidden(isValid);
    Q_EMIT nameEdited();
    if (!isValid)
        return;
    m_text.rename(m_current, name);
    m_current = name;
    listRules();
    publish();
}

bool RuleForm::hasInvalidName() const { return !m_nameError->isHidden(); }

void RuleForm::publish()
{
    m_remove->setEnabled(m_text.names().contains(m_current));
    Q_EMIT edited(m_text.text());
}

} // namespace lockscope
