// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "lab/stressrun.h"

#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QToolButton;

namespace lockscope {

class Badge;
class FaultEditor;

/// The connection of the main window, as the lab may use it. A value.
struct LabConnection {
    QList<ConnectionSpec> servers; ///< none: not connected
    QString title; ///< without secrets
    bool production = false;
    bool readOnly = false;
    CommandTarget target {}; ///< how the CLI reaches `servers`
};

/// Everything that a run is told: strategy, server, load, faults. Says what is wrong with it as it is changed.
class LabSetup final : public QWidget {
    Q_OBJECT
public:
    explicit LabSetup(QWidget* parent = nullptr);

    [[nodiscard]] StressConfig config() const;
    /// Fills in the form. `config` runs on a sandbox, or has no servers.
    void setConfig(const StressConfig& config);
    void setRunsChecks(bool runs);
    /// The CLI command for config().
    [[nodiscard]] QString commandLine() const;
    /// Usable, or the core's own reason why not.
    [[nodiscard]] Status check() const;
    void setConnection(const LabConnection& connection);
    /// Fills in the run that shows the point of the chosen strategy.
    void useDemonstration();
    /// What is remembered: JSON, without addresses. Skipping the checks is not remembered.
    [[nodiscard]] QByteArray saved() const;
    void restore(const QByteArray& saved);
    void setStrategy(const QByteArray& name);
    /// Shows the settings that are otherwise folded away in a second column.
    void setTwoColumns(bool hasTwo);

    /// The choice of the target server, and a note on what a run does to it. The window places them beside Start, and
    /// must keep them for as long as this object is used.
    [[nodiscard]] QComboBox* serverChoice() const { return m_server; }
    [[nodiscard]] QLabel* serverNote() const { return m_serverNote; }

Q_SIGNALS:
    void changed();

private:
    enum class Ending : quint8 { Time, Sections };
    [[nodiscard]] QWidget* buildStrategy();
    void buildServer();
    [[nodiscard]] QWidget* buildLoad();
    [[nodiscard]] QWidget* buildRest();
    [[nodiscard]] QWidget* buildDetails();
    [[nodiscard]] QWidget* buildFaults();
    [[nodiscard]] static QFormLayout* makeForm();
    void fillDetails(QFormLayout* form);
    void wire();
    void showStrategy();
    void showServer();
    void applyOption(const QString& option, const QString& value, QList<FaultSpec>& faults);
    [[nodiscard]] const StressChoice& strategy() const;
    [[nodiscard]] QList<ConnectionSpec> servers() const;
    [[nodiscard]] QList<std::pair<QString, QWidget*>> fields() const; ///< what is remembered, by name

    const QList<StressChoice> m_strategies;
    LabConnection m_connection;
    QComboBox* m_strategy;
    QLineEdit* m_adapter;
    Badge* m_badge;
    QLabel* m_summary;
    QLabel* m_promises;
    QLabel* m_doesNot;
    QPushButton* m_demonstration;
    QComboBox* m_server;
    QLabel* m_serverNote;
    QSpinBox* m_clients;
    QSpinBox* m_keys;
    QSpinBox* m_ttl;
    QSpinBox* m_holdLeast;
    QSpinBox* m_holdMost;
    QSpinBox* m_amount;
    QComboBox* m_ending;
    QSpinBox* m_wait;
    QSpinBox* m_retryLeast;
    QSpinBox* m_retryMost;
    QDoubleSpinBox* m_rate;
    QSpinBox* m_connections;
    QSpinBox* m_readers;
    QSpinBox* m_permits;
    QLineEdit* m_seed;
    QSpinBox* m_timeout;
    QCheckBox* m_checks;
    QCheckBox* m_renew;
    QCheckBox* m_stopAtViolation;
    QCheckBox* m_proxied;
    FaultEditor* m_faults;
    QToolButton* m_more = nullptr;
    QBoxLayout* m_columns = nullptr;
};

} // namespace lockscope
