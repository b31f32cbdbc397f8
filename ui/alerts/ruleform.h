// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "alerts/rulestext.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;

namespace lockscope {

/// A form for one rule at a time. It has no state of its own: every edit changes one entry of the rules file's text,
/// and the owner validates and saves that text.
class RuleForm final : public QWidget {
    Q_OBJECT
public:
    explicit RuleForm(QWidget* parent = nullptr);

    /// Keeps the current rule if the text still has it.
    void setText(const QString& text);
    /// Appends a rule and shows it. An empty filter matches all locks.
    void addRule(const QString& filter);
    [[nodiscard]] const QString& currentRule() const { return m_current; }
    /// The name field shows a name that the rule cannot have. The text still has the last valid name.
    [[nodiscard]] bool hasInvalidName() const;

Q_SIGNALS:
    void nameEdited();
    void edited(const QString& text);
    void currentRuleChanged();

private:
    [[nodiscard]] QLayout* buildChoice();
    [[nodiscard]] QLayout* buildCondition();
    void wire();
    void listRules();
    void showRule();
    void showCondition();
    [[nodiscard]] const AlertRule* shippedRule() const; ///< null: the current rule is the user's own
    [[nodiscard]] QString conditionText() const;
    void set(const char* key, const QString& value);
    void setFilter(const QString& filter);
    void rename(const QString& name);
    void publish();

    const QList<AlertRule> m_shipped = shippedAlertRules();
    RulesText m_text;
    QString m_current;
    QComboBox* m_rules;
    QPushButton* m_remove;
    QLineEdit* m_name;
    QLabel* m_nameError;
    QCheckBox* m_enabled;
    QLineEdit* m_filter;
    QComboBox* m_condition;
    QSpinBox* m_number;
    QLineEdit* m_wait;
    QComboBox* m_severity;
    QLineEdit* m_about;
    bool m_isFilling = false; ///< the fields change, but not by the user
};

} // namespace lockscope
