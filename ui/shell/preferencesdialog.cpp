// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/preferencesdialog.h"

#include "common/settings.h"
#include "common/style/buttonroles.h"
#include "common/style/motion.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/formarea.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/screenroom.h"
#include "locks/status/watchstatus.h"
#include "operations/model/safetysettings.h"
#include "recording/recordedlock.h"
#include "recording/segmentfile.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>

namespace lockscope {

namespace {

constexpr QSize preferencesSize { 540, 530 };
constexpr int preferenceLabelWidth = 110;
constexpr int preferenceFieldWidth = 210;

void addPreferenceRow(QFormLayout* form, const QString& title, QWidget* field, const char* name)
{
    auto* label = new QLabel(title);
    label->setBuddy(field);
    label->setMinimumWidth(std::max(preferenceLabelWidth, label->sizeHint().width()));
    field->setObjectName(QString::fromLatin1(name));
    field->setMinimumWidth(preferenceFieldWidth);
    form->addRow(label, field);
}

QLabel* preferenceNote(const QString& text)
{
    QLabel* note = textLabel(text);
    note->setForegroundRole(QPalette::PlaceholderText);
    return note;
}

QFormLayout* preferenceForm(QWidget* group, const QString& title)
{
    auto* form = new QFormLayout(group);
    form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    form->setContentsMargins(0, 0, 0, tightMargin);
    form->addRow(headingLabel(title));
    group->setAccessibleName(title);
    return form;
}

/// A value that was written by hand may lie beyond the usual range; the field must not change it unasked.
void setUpPreferenceNumber(QSpinBox* field, int least, int most, int value, const QString& unit)
{
    field->setRange(least, std::max(most, value));
    field->setValue(value);
    field->setGroupSeparatorShown(true);
    field->setSuffix(u' ' + unit);
}

/// 0: the window has no limit.
int windowSafetyLimit(const SafetySettings& safety) { return safety.isLimitSet ? safety.maximumLocksPerAct : 0; }

} // namespace

PreferencesDialog::PreferencesDialog(Settings& settings, QWidget* parent)
    : QDialog(parent)
    , m_settings(settings)
    , m_language(new QComboBox)
    , m_theme(new QComboBox)
    , m_reduceMotion(new QCheckBox(tr("Reduce &motion")))
    , m_records(new QCheckBox(tr("&Record history for open deployments")))
    , m_days(new QSpinBox)
    , m_megabytes(new QSpinBox)
    , m_tokenPrefixes(new QCheckBox(tr("Record the first %1 characters of to&kens").arg(usualTokenPrefix)))
    , m_budget(new QSpinBox)
    , m_safetyLimit(new QSpinBox)
    , m_message(new MessageStrip(this))
{
    setObjectName(QStringLiteral("preferencesDialog"));
    setWindowTitle(tr("Preferences"));
    auto* area = new FormArea(this);
    addParts(flushLayout<QVBoxLayout>(area->widget()),
        { buildAppearance(), buildRecording(), buildServers(), boxStretch() });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    markPrimary(buttons->button(QDialogButtonBox::Ok));
    connect(buttons, &QDialogButtonBox::accepted, this, &PreferencesDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    addParts(new QVBoxLayout(this), { { area, 1 }, m_message, buttons });
    resize(fitToScreen(*this, preferencesSize));
    area->makeRoom();
    m_applied = values();
    m_language->setFocus();
}

QWidget* PreferencesDialog::buildAppearance()
{
    m_language->addItem(tr("System language"), QString());
    m_language->addItem(QStringLiteral("English"), QStringLiteral("en"));
    m_language->addItem(QStringLiteral("简体中文"), QStringLiteral("zh_CN"));
    m_language->setCurrentIndex(std::max(0, m_language->findData(m_settings.value(Setting::Language))));
    m_theme->addItem(tr("System theme"), themeModeName(ThemeMode::System));
    m_theme->addItem(tr("Light"), themeModeName(ThemeMode::Light));
    m_theme->addItem(tr("Dark"), themeModeName(ThemeMode::Dark));
    m_theme->setCurrentIndex(int(appliedTheme()));
    m_reduceMotion->setObjectName(QStringLiteral("reduceMotion"));
    m_reduceMotion->setChecked(m_settings.value(Setting::ReducedMotion).toBool());
    auto* group = new QWidget;
    QFormLayout* form = preferenceForm(group, tr("Appearance"));
    addPreferenceRow(form, tr("&Language:"), m_language, "language");
    form->addRow(preferenceNote(qEnvironmentVariableIsEmpty("LOCKSCOPE_LANGUAGE")
            ? tr("Language changes take effect after you restart Lockscope.")
            : tr("LOCKSCOPE_LANGUAGE is set and overrides this setting.")));
    addPreferenceRow(form, tr("&Theme:"), m_theme, "theme");
    form->addRow(m_reduceMotion);
    return group;
}

QWidget* PreferencesDialog::buildRecording()
{
    const RecordingLimits usual;
    const auto stored = [this](Setting setting, qint64 otherwise) {
        const int value = m_settings.value(setting).toInt();
        return value > 0 ? value : int(otherwise);
    };
    m_records->setObjectName(QStringLiteral("records"));
    m_records->setChecked(!m_settings.value(Setting::RecordingOff).toBool());
    setUpPreferenceNumber(
        m_days, 1, 3650, stored(Setting::RecordingDays, usual.age / std::chrono::hours(24)), tr("days"));
    setUpPreferenceNumber(
        m_megabytes, 16, 1'000'000, stored(Setting::RecordingMegabytes, usual.bytes / mebibyte), QStringLiteral("MiB"));
    m_tokenPrefixes->setObjectName(QStringLiteral("recordTokenPrefixes"));
    m_tokenPrefixes->setChecked(m_settings.value(Setting::RecordingTokenPrefix).toBool());
    auto* group = new QWidget;
    QFormLayout* form = preferenceForm(group, tr("Recording"));
    form->addRow(m_records);
    addPreferenceRow(form, tr("Rete&ntion:"), m_days, "recordingDays");
    addPreferenceRow(form, tr("Maximum si&ze:"), m_megabytes, "recordingMegabytes");
    form->addRow(preferenceNote(tr("The limits apply to each deployment. Lowering a limit deletes older history.")));
    form->addRow(m_tokenPrefixes);
    return group;
}

QWidget* PreferencesDialog::buildServers()
{
    setUpPreferenceNumber(
        m_budget, defaultVerifyRate, largestVerifyRate, m_settings.value(Setting::VerifyRate).toInt(), tr("keys/s"));
    m_budget->setSpecialValueText(tr("Adapt to server load"));
    m_budget->setSingleStep(100);
    const SafetySettings safety = SafetySettings::read(m_settings.file());
    setUpPreferenceNumber(m_safetyLimit, 0, 100'000, windowSafetyLimit(safety), tr("locks"));
    m_safetyLimit->setSpecialValueText(tr("No limit"));
    if (const QStringList faults = safety.faults + m_settings.faults(); !faults.isEmpty())
        m_message->showMessage(Tone::Warning, tr("The settings file has errors."), faults.join(u'\n'));
    auto* group = new QWidget;
    QFormLayout* form = preferenceForm(group, tr("Load and safety"));
    addPreferenceRow(form, tr("Load &budget:"), m_budget, "loadBudget");
    form->addRow(preferenceNote(
        tr("The maximum rate at which Lockscope reads keys from each deployment during scans and verification.")));
    addPreferenceRow(form, tr("&Safety limit:"), m_safetyLimit, "safetyLimit");
    form->addRow(preferenceNote(tr("The most locks that one action can force-release, in the window and in "
                                   "lockscope-cli. Without a limit here, lockscope-cli allows %1.")
                                    .arg(SafetySettings().maximumLocksPerAct)));
    return group;
}

QMap<int, QVariant> PreferencesDialog::values() const
{
    return { { int(Setting::Language), m_language->currentData().toString() },
        { int(Setting::Theme), m_theme->currentData() }, { int(Setting::ReducedMotion), m_reduceMotion->isChecked() },
        { int(Setting::RecordingOff), !m_records->isChecked() }, { int(Setting::RecordingDays), m_days->value() },
        { int(Setting::RecordingMegabytes), m_megabytes->value() },
        { int(Setting::RecordingTokenPrefix), m_tokenPrefixes->isChecked() },
        { int(Setting::VerifyRate), m_budget->value() },
        { int(Setting::SafetyLimit), m_safetyLimit->value() > 0 ? QVariant(m_safetyLimit->value()) : QVariant() } };
}

void PreferencesDialog::accept()
{
    const QMap<int, QVariant> before = std::exchange(m_applied, values());
    const auto isNew = [&](Setting setting) { return before.value(int(setting)) != m_applied.value(int(setting)); };
    for (auto field = m_applied.cbegin(); field != m_applied.cend(); ++field) {
        if (isNew(Setting(field.key())))
            m_settings.setValue(Setting(field.key()), field.value());
    }
    if (isNew(Setting::Theme))
        applyTheme(m_settings.themeMode());
    setMotionReduced(m_reduceMotion->isChecked());
    Q_EMIT applied(isNew(Setting::VerifyRate));
    if (const Status saved = m_settings.sync(); !saved)
        return m_message->showError(saved.error());
    // The file may hold a second, lower limit, or an error that forces the limit to 1.
    const SafetySettings safety = SafetySettings::read(m_settings.file());
    if (isNew(Setting::SafetyLimit) && windowSafetyLimit(safety) != m_safetyLimit->value())
        return m_message->showMessage(Tone::Warning,
            tr("The safety limit is still %1 because another line in %2 overrides this setting.")
                .arg(safety.maximumLocksPerAct)
                .arg(m_settings.file()),
            safety.faults.join(u'\n'));
    QDialog::accept();
}

} // namespace lockscope
