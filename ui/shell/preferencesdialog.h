// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

class QCheckBox;
class QComboBox;
class QSpinBox;

namespace lockscope {

class MessageStrip;
class Settings;

/// The settings that apply to all tabs. OK writes only the values that the user has changed.
class PreferencesDialog final : public QDialog {
    Q_OBJECT
public:
    /// `settings` outlives it.
    explicit PreferencesDialog(Settings& settings, QWidget* parent = nullptr);

    /// Stays open, and says why, if the settings could not be saved.
    void accept() override;

Q_SIGNALS:
    /// The settings have changed, and the theme is applied. `hasNewBudget`: the load budget is one of the changes.
    void applied(bool hasNewBudget);

private:
    [[nodiscard]] QWidget* buildAppearance();
    [[nodiscard]] QWidget* buildRecording();
    [[nodiscard]] QWidget* buildServers();
    /// The values of the fields, by Setting.
    [[nodiscard]] QMap<int, QVariant> values() const;

    Settings& m_settings;
    QComboBox* m_language;
    QComboBox* m_theme;
    QCheckBox* m_reduceMotion;
    QCheckBox* m_records;
    QSpinBox* m_days;
    QSpinBox* m_megabytes;
    QCheckBox* m_tokenPrefixes;
    QSpinBox* m_budget;
    QSpinBox* m_safetyLimit;
    MessageStrip* m_message;
    QMap<int, QVariant> m_applied; // values() when the dialog opened or last applied them
};

} // namespace lockscope
