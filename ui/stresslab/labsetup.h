// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "lab/model/stressprogram.h"
#include "lab/stressrun.h"
#include "stresslab/labquestion.h"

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
class LockField;
class ProgramForm;

/// The connection of the main window, as the lab may use it. A value.
struct LabConnection {
    QList<ConnectionSpec> servers; ///< none: not connected
    QString title; ///< without secrets
    bool production = false;
    bool readOnly = false;
    CommandTarget target {}; ///< how the CLI reaches `servers`
};

/// Everything that a run is told: its subject, strategy, server, load, faults. Says what is wrong with it as it is
/// changed.
class LabSetup final : public QWidget {
    Q_OBJECT
public:
    explicit LabSetup(QWidget* parent = nullptr);

    [[nodiscard]] LabSubject subject() const { return m_question->subject(); }
    void setSubject(LabSubject subject) { m_question->setSubject(subject); }
    /// Whether the subject's command or key has not been entered yet.
    [[nodiscard]] bool isBlank() const;
    [[nodiscard]] ProgramConfig program() const;
    /// The key or pattern for LabSubject::LiveLock, as it is shown.
    [[nodiscard]] QString liveLock() const;
    void setLiveLock(const QString& name);
    [[nodiscard]] LockField* lockField() const { return m_liveLock; }
    [[nodiscard]] ProgramForm* programForm() const { return m_program; }
    void setOptionsShown(bool isShown);

    /// For every subject except a program.
    [[nodiscard]] StressConfig config() const;
    /// Fills in the form. `config` runs on a sandbox, or has no servers.
    void setConfig(const StressConfig& config);
    void setRunsChecks(bool runs);
    /// The CLI command for config() or program().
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
    /// Arranges the folded options in two columns.
    void setTwoColumns(bool hasTwo);

    /// The choice of the target server, and a note on what a run does to it. The window places them beside Start, and
    /// must keep them for as long as this object is used.
    [[nodiscard]] QComboBox* serverChoice() const { return m_server; }
    [[nodiscard]] QLabel* serverNote() const { return m_serverNote; }
    [[nodiscard]] bool usesServerChoice() const
    {
        return subject() == LabSubject::Adapter || subject() == LabSubject::Strategy;
    }

    /// The folded load and faults. The window places them below Start, which they would otherwise push out of view.
    [[nodiscard]] QWidget* options() const;

Q_SIGNALS:
    void changed();
    void submitted(); ///< with Enter, in a field that names what to test

private:
    enum class Ending : quint8 { Time, Sections };
    [[nodiscard]] QWidget* buildStrategy();
    void buildServer();
    [[nodiscard]] QWidget* buildLoad();
    [[nodiscard]] QWidget* buildRest();
    [[nodiscard]] QWidget* buildDetails();
    [[nodiscard]] QWidget* buildFaults();
    [[nodiscard]] QWidget* buildAdapter();
    [[nodiscard]] QWidget* buildLiveLock();
    void fillDetails(QFormLayout* form);
    void wire();
    void showSubject();
    void showStrategy();
    void showServer();
    void applyOption(const QString& option, const QString& value, QList<FaultSpec>& faults);
    [[nodiscard]] const StressChoice& strategy() const;
    [[nodiscard]] QList<ConnectionSpec> servers() const;
    [[nodiscard]] QList<std::pair<QString, QWidget*>> fields() const; ///< what is remembered, by name

    const QList<StressChoice> m_strategies;
    LabConnection m_connection;
    LabQuestion* m_question;
    ProgramForm* m_program;
    LockField* m_liveLock;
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
    QMap<LabSubject, QWidget*> m_sections;
    QToolButton* m_more = nullptr;
    QBoxLayout* m_columns = nullptr;
};

} // namespace lockscope
