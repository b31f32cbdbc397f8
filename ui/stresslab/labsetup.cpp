// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labsetup.h"

#include "base/files/sharedfolder.h"
#include "base/text/urlpasswords.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/viewsetup.h"
#include "lab/report/stresscommandline.h"
#include "stresslab/faulteditor.h"
#include "stresslab/labsetupparts.h"
#include "stresslab/labtext.h"
#include "stresslab/lockfield.h"
#include "stresslab/programform.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QMetaProperty>
#include <QProcess>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int currentConnection = 0; // instead of a number of masters

/// Any field but a combo box has its value in its user property.
QJsonValue valueOf(const QWidget* field)
{
    const auto* combo = qobject_cast<const QComboBox*>(field);
    return QJsonValue::fromVariant(combo ? combo->currentData() : field->metaObject()->userProperty().read(field));
}

void setValue(QWidget* field, const QJsonValue& value)
{
    if (auto* combo = qobject_cast<QComboBox*>(field))
        combo->setCurrentIndex(std::max(0, combo->findData(value.toVariant())));
    else if (value.type() == valueOf(field).type())
        field->metaObject()->userProperty().write(field, value.toVariant());
}

ConnectionSpec sandboxSpec(int masters)
{
    ConnectionSpec spec;
    spec.topology = Topology::Sandbox;
    spec.sandbox.masters = masters;
    return spec;
}

} // namespace

LabSetup::LabSetup(QWidget* parent)
    : QWidget(parent)
    , m_strategies(stressStrategies())
    , m_question(new LabQuestion(this))
    , m_program(new ProgramForm(this))
    , m_liveLock(new LockField)
    , m_strategy(new QComboBox(this))
    , m_adapter(new QLineEdit(this))
    , m_badge(new Badge(this))
    , m_summary(labparts::note())
    , m_promises(labparts::note())
    , m_doesNot(labparts::note())
    , m_demonstration(new QPushButton(tr("Load exam&ple"), this))
    , m_server(new QComboBox(this))
    , m_serverNote(labparts::note())
    , m_clients(labparts::number(tr("Clients"), 1, 1'000'000))
    , m_keys(labparts::number(tr("Keys"), 1, 10'000'000))
    , m_ttl(labparts::milliseconds(tr("TTL"), 1))
    , m_holdLeast(labparts::milliseconds(tr("Minimum hold time"), 0))
    , m_holdMost(labparts::milliseconds(tr("Maximum hold time"), 0))
    , m_amount(labparts::number(tr("Stop after"), 1, 1'000'000'000))
    , m_ending(new QComboBox(this))
    , m_wait(labparts::milliseconds(tr("Maximum wait for a lock"), 0))
    , m_retryLeast(labparts::milliseconds(tr("Minimum retry delay"), 0))
    , m_retryMost(labparts::milliseconds(tr("Maximum retry delay"), 0))
    , m_rate(new QDoubleSpinBox(this))
    , m_connections(labparts::number(tr("Connections"), 0, 100'000))
    , m_readers(labparts::number(tr("Readers"), 0, 100))
    , m_permits(labparts::number(tr("Permits"), 1, 1000))
    , m_seed(new QLineEdit(this))
    , m_timeout(labparts::milliseconds(tr("Timeout"), 1))
    , m_checks(new QCheckBox(tr("Run the chec&ks before the load"), this))
    , m_renew(new QCheckBox(tr("Rene&w leases after one third of the TTL"), this))
    , m_stopAtViolation(new QCheckBox(tr("Stop at the f&irst violation"), this))
    , m_proxied(new QCheckBox(tr("Allow manual &network faults"), this))
    , m_faults(new FaultEditor(this))
{
    keepFromWheel(m_strategy);
    keepFromWheel(m_server);
    m_sections = { { LabSubject::Program, m_program }, { LabSubject::Adapter, buildAdapter() },
        { LabSubject::LiveLock, buildLiveLock() }, { LabSubject::Strategy, buildStrategy() } };
    auto* layout = addParts(flushLayout<QVBoxLayout>(this, 14), { m_question });
    for (QWidget* section : std::as_const(m_sections))
        layout->addWidget(section);
    buildRest()->setParent(this);

    setTwoColumns(false);
    buildServer();
    wire();
    showStrategy();
    setConnection({});
    setConfig({});
    showSubject();
}

QWidget* LabSetup::buildStrategy()
{
    m_strategy->setAccessibleName(tr("Strategy"));
    for (const StressChoice& choice : m_strategies)
        m_strategy->addItem(QString::fromLatin1(choice.name), QString::fromLatin1(choice.name));

    m_demonstration->setAutoDefault(false);
    m_demonstration->setToolTip(tr("Load an example scenario that demonstrates this strategy"));

    QFormLayout* form = labparts::form();
    addParts(labparts::addRow(form, tr("Strategy:"), { m_strategy }), { m_badge, m_demonstration });
    auto* section = new QWidget;
    addParts(flushLayout<QVBoxLayout>(section, 6), { form, m_summary, m_promises, m_doesNot });
    return section;
}

QWidget* LabSetup::buildAdapter()
{
    m_adapter->setObjectName(QStringLiteral("adapterCommand"));
    m_adapter->setAccessibleName(tr("Adapter command"));
    m_adapter->setPlaceholderText(QStringLiteral("python3 /path/to/adapter.py"));
    const QString examples = sharedFolder(u"adapters");
    m_adapter->setToolTip(
        tr("The command that starts your adapter. The command is not run through a shell. Use double quotes around "
           "arguments that contain spaces. For examples, see %1.")
            .arg(examples.isEmpty() ? QStringLiteral("PREFIX/share/lockscope/adapters") : examples));

    QFormLayout* form = labparts::form();
    labparts::addRow(form, tr("Command:"), { m_adapter })->addWidget(labparts::shippedAdapters(examples, m_adapter));
    auto* section = new QWidget;
    section->setLayout(form);
    return section;
}

QWidget* LabSetup::buildLiveLock()
{
    m_liveLock->setObjectName(QStringLiteral("liveLock"));
    QFormLayout* form = labparts::form();
    labparts::addRow(form, tr("Lock:"), { m_liveLock });
    QLabel* note = labparts::note();
    note->setText(
        tr("Enter a key or a pattern, or select Test this lock in the list of locks. The test runs on a sandbox."));

    auto* section = new QWidget;
    addParts(flushLayout<QVBoxLayout>(section, 10), { form, note });
    return section;
}

void LabSetup::buildServer()
{
    m_server->setAccessibleName(tr("Server"));
    for (const int masters : { 1, 3, 5 })
        m_server->addItem(
            masters == 1 ? tr("Sandbox: a private server") : tr("Sandbox: %Ln masters", nullptr, masters), masters);
    m_server->addItem(tr("The current connection"), currentConnection);
    m_server->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_serverNote->setParent(this);
    m_serverNote->setText(tr("The test writes only keys that begin with “lockscope-lab:” and removes them afterward. "
                             "Faults that disrupt the server require a sandbox."));
}

QWidget* LabSetup::buildLoad()
{
    m_ending->setAccessibleName(tr("Run length unit (seconds or sections)"));
    m_amount->setToolTip(
        tr("With the default of 10 seconds, the run continues for up to 2 minutes until each one-time fault has played "
           "out."));
    m_ending->addItem(tr("seconds"), int(Ending::Time));
    m_ending->addItem(tr("sections"), int(Ending::Sections));
    auto* section = new QWidget;
    QFormLayout* form = labparts::form();
    labparts::addRow(form, tr("TTL:"), { m_ttl });
    labparts::addRow(form, tr("Hold:"), { m_holdLeast, m_holdMost });
    labparts::addRow(form, tr("Clients:"), { m_clients });
    labparts::addRow(form, tr("Keys:"), { m_keys });
    labparts::addRow(form, tr("Stop after:"), { m_amount, m_ending });
    addParts(labparts::section(section, tr("Load")), { form, m_renew, m_checks });
    return section;
}

QWidget* LabSetup::buildRest()
{
    auto* rest = new QWidget;
    auto* left = addParts(new QVBoxLayout, { buildLoad(), buildFaults(), boxStretch() });
    auto* right = addParts(new QVBoxLayout, { buildDetails(), boxStretch() });
    m_columns = addParts(flushLayout<QVBoxLayout>(rest, 20), { left, right });

    m_more = new QToolButton;
    m_more->setObjectName(QStringLiteral("moreSettings"));
    setUpFold(m_more, tr("Load and faults"), rest);
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box), { { m_more, 0, Qt::AlignLeading }, rest });
    return box;
}

void LabSetup::setTwoColumns(bool hasTwo)
{
    m_columns->setDirection(hasTwo ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (const int column : { 0, 1 })
        m_columns->setStretch(column, hasTwo ? 1 : 0);
}

QWidget* LabSetup::options() const { return m_more->parentWidget(); }

void LabSetup::setOptionsShown(bool isShown) { m_more->setChecked(isShown); }

QWidget* LabSetup::buildDetails()
{
    m_rate->setAccessibleName(tr("Rate"));
    m_rate->setRange(0, 10'000'000);
    m_rate->setDecimals(0);
    m_rate->setSingleStep(100);
    m_rate->setSuffix(tr(" sections/s"));
    m_rate->setSpecialValueText(tr("closed loop"));
    m_rate->setToolTip(tr("The number of critical sections scheduled to start per second, regardless of latency. In "
                          "closed-loop mode, each client runs its critical sections back to back."));
    m_connections->setSpecialValueText(tr("automatic"));
    m_timeout->setToolTip(tr("How long the server or the adapter may take to reply"));
    m_readers->setSuffix(QStringLiteral(" %"));
    m_seed->setAccessibleName(tr("Seed"));
    m_seed->setPlaceholderText(tr("random"));
    m_seed->setToolTip(tr("The same seed produces the same schedule"));
    m_proxied->setToolTip(
        tr("Routes the clients through a proxy so that you can inject delays, disconnections and failovers during the "
           "run. In a sandbox, this option also adds a replica. Enabling this option slows the run."));
    auto* section = new QWidget;
    auto* layout = labparts::section(section, tr("Retries and rate"));
    QFormLayout* form = labparts::form();
    fillDetails(form);
    layout->addLayout(form);
    for (QCheckBox* box : { m_stopAtViolation, m_proxied })
        layout->addWidget(box);
    return section;
}

void LabSetup::fillDetails(QFormLayout* form)
{
    labparts::addRow(form, tr("Wait up to:"), { m_wait });
    labparts::addRow(form, tr("Retry after:"), { m_retryLeast, m_retryMost });
    labparts::addRow(form, tr("Rate:"), { m_rate });
    labparts::addRow(form, tr("Connections:"), { m_connections });
    labparts::addRow(form, tr("Readers:"), { m_readers });
    labparts::addRow(form, tr("Permits:"), { m_permits });
    labparts::addRow(form, tr("Timeout:"), { m_timeout });
    labparts::addRow(form, tr("Seed:"), { m_seed });
}

QWidget* LabSetup::buildFaults()
{
    auto* section = new QWidget;
    labparts::section(section, tr("Faults"))->addWidget(m_faults);
    return section;
}

void LabSetup::wire()
{
    for (const auto& [name, field] : fields())
        connect(field, field->metaObject()->userProperty().notifySignal(), this,
            QMetaMethod::fromSignal(&LabSetup::changed));
    connect(m_question, &LabQuestion::subjectChanged, this, &LabSetup::showSubject);
    connect(m_program, &ProgramForm::changed, this, &LabSetup::changed);
    connect(m_liveLock, &QLineEdit::textChanged, this, &LabSetup::changed);
    connect(m_program, &ProgramForm::submitted, this, &LabSetup::submitted);
    connect(m_adapter, &QLineEdit::returnPressed, this, &LabSetup::submitted);
    // Queued, because the completer inserts its choice after the field has seen the key.
    connect(m_liveLock, &QLineEdit::returnPressed, this, &LabSetup::submitted, Qt::QueuedConnection);
    connect(m_faults, &FaultEditor::changed, this, &LabSetup::changed);
    connect(m_strategy, &QComboBox::currentIndexChanged, this, &LabSetup::showStrategy);
    connect(m_server, &QComboBox::currentIndexChanged, this, &LabSetup::showServer);
    connect(m_demonstration, &QPushButton::clicked, this, &LabSetup::useDemonstration);
}

QList<std::pair<QString, QWidget*>> LabSetup::fields() const
{
    return { { QStringLiteral("strategy"), m_strategy }, { QStringLiteral("server"), m_server },
        { QStringLiteral("clients"), m_clients }, { QStringLiteral("keys"), m_keys }, { QStringLiteral("ttl"), m_ttl },
        { QStringLiteral("holdLeast"), m_holdLeast }, { QStringLiteral("holdMost"), m_holdMost },
        { QStringLiteral("ending"), m_ending }, { QStringLiteral("amount"), m_amount },
        { QStringLiteral("wait"), m_wait }, { QStringLiteral("retryLeast"), m_retryLeast },
        { QStringLiteral("retryMost"), m_retryMost }, { QStringLiteral("rate"), m_rate },
        { QStringLiteral("connections"), m_connections }, { QStringLiteral("readers"), m_readers },
        { QStringLiteral("permits"), m_permits }, { QStringLiteral("seed"), m_seed },
        { QStringLiteral("renew"), m_renew }, { QStringLiteral("stopAtViolation"), m_stopAtViolation },
        { QStringLiteral("proxied"), m_proxied }, { QStringLiteral("adapter"), m_adapter },
        { QStringLiteral("timeout"), m_timeout }, { QStringLiteral("checks"), m_checks } };
}

const StressChoice& LabSetup::strategy() const { return m_strategies.at(std::max(0, m_strategy->currentIndex())); }

void LabSetup::setStrategy(const QByteArray& name)
{
    setSubject(name == adapterStrategyName ? LabSubject::Adapter : LabSubject::Strategy);
    m_strategy->setCurrentIndex(std::max(0, m_strategy->findText(QString::fromLatin1(name))));
}

void LabSetup::showSubject()
{
    for (auto section = m_sections.cbegin(); section != m_sections.cend(); ++section)
        section.value()->setVisible(section.key() == subject());
    options()->setVisible(subject() != LabSubject::Program);
    m_connections->setEnabled(subject() != LabSubject::Adapter);
    showServer();
    Q_EMIT changed();
}

bool LabSetup::isBlank() const
{
    return (subject() == LabSubject::Program && program().command.isEmpty() && !m_connection.production)
        || (subject() == LabSubject::Adapter && m_adapter->text().isEmpty())
        || (subject() == LabSubject::LiveLock && liveLock().isEmpty());
}

ProgramConfig LabSetup::program() const
{
    ProgramConfig config = m_program->config();
    config.production = m_connection.production;
    return config;
}

QString LabSetup::liveLock() const { return m_liveLock->text(); }

void LabSetup::setLiveLock(const QString& name) { m_liveLock->setText(name); }

void LabSetup::showStrategy()
{
    const StressChoice& choice = strategy();
    // Only a run gives a verdict: a "safe" badge would contradict the violation that an example provokes.
    m_badge->setState(Tone::Warning, QStringLiteral("warning"), tr("deliberately unsafe"));
    m_badge->setHidden(choice.isSafe);
    m_summary->setText(choice.summary);
    m_promises->setText(tr("Guarantees: %1.").arg(choice.promises));
    m_doesNot->setText(tr("Does not: %1.").arg(choice.doesNot));
    m_demonstration->setEnabled(!choice.demonstration.isEmpty());

    m_readers->setEnabled(choice.name == "read-write");
    m_permits->setEnabled(choice.name == "semaphore");
}

void LabSetup::setConnection(const LabConnection& connection)
{
    m_connection = connection;
    const int at = m_server->findData(currentConnection);
    m_server->setItemText(at,
        connection.servers.isEmpty() ? tr("The current connection (none)")
                                     : tr("The current connection: %1").arg(connection.title));
    showServer();
    Q_EMIT changed();
}

void LabSetup::showServer()
{
    const bool isSandbox = m_server->currentData().toInt() != currentConnection;
    m_serverNote->setHidden(isSandbox || !usesServerChoice());
    m_faults->setSandbox(isSandbox);
}

QList<ConnectionSpec> LabSetup::servers() const
{
    const int masters = m_server->currentData().toInt();
    if (masters == currentConnection)
        return m_connection.servers;
    return { sandboxSpec(masters) };
}

StressConfig LabSetup::config() const
{
    StressConfig config;
    const bool isCurrent = m_server->currentData().toInt() == currentConnection;
    config.servers = servers();
    config.production = isCurrent && m_connection.production;
    config.readOnly = isCurrent && m_connection.readOnly;
    config.strategy = subject() == LabSubject::Adapter ? QByteArray(adapterStrategyName) : strategy().name;
    config.adapter = QProcess::splitCommand(m_adapter->text());
    config.clients = m_clients->value();
    config.keys = m_keys->value();
    config.ttl = Milliseconds(m_ttl->value());
    config.hold = { Milliseconds(m_holdLeast->value()), Milliseconds(m_holdMost->value()) };
    const bool isTimed = m_ending->currentData().toInt() == int(Ending::Time);
    config.sections = isTimed ? 0 : m_amount->value();
    config.duration = isTimed ? Milliseconds(qint64(m_amount->value()) * 1000) : defaultStressDuration(config.sections);
    config.waitsForFaults = isTimed && config.duration == defaultStressDuration(0);
    config.wait = Milliseconds(m_wait->value());
    config.retry = { Milliseconds(m_retryLeast->value()), Milliseconds(m_retryMost->value()) };
    config.rate = m_rate->value();
    config.connections = config.usesAdapter() ? 0 : m_connections->value();
    config.readers = m_readers->value();
    config.permits = m_permits->value();
    config.seed = m_seed->text().trimmed().toULongLong();
    config.timeout = Milliseconds(m_timeout->value());
    config.runsChecks = m_checks->isChecked();
    config.renew = m_renew->isChecked();
    config.stopAtViolation = m_stopAtViolation->isChecked();
    config.proxied = m_proxied->isChecked();
    config.faults = m_faults->faults();
    return config;
}

void LabSetup::setConfig(const StressConfig& config)
{
    const auto setTime = [](QSpinBox* field, Milliseconds time) { field->setValue(int(time.count())); };

    m_strategy->setCurrentText(QString::fromLatin1(config.strategy));
    m_server->setCurrentIndex(std::max(0, m_server->findData(std::max(config.masterCount(), 1))));
    m_clients->setValue(config.clients);
    m_keys->setValue(config.keys);
    setTime(m_ttl, config.ttl);
    setTime(m_holdLeast, config.hold.least);
    setTime(m_holdMost, config.hold.most);
    m_ending->setCurrentIndex(m_ending->findData(int(config.sections > 0 ? Ending::Sections : Ending::Time)));
    m_amount->setValue(int(config.sections > 0 ? config.sections : config.duration.count() / 1000));

    setTime(m_wait, config.wait);
    setTime(m_retryLeast, config.retry.least);
    setTime(m_retryMost, config.retry.most);
    setTime(m_timeout, config.timeout);
    m_rate->setValue(config.rate);
    m_connections->setValue(config.connections);
    m_readers->setValue(config.readers);
    m_permits->setValue(config.permits);
    m_seed->setText(config.seed == 0 ? QString() : QString::number(config.seed));

    m_checks->setChecked(config.runsChecks);
    m_renew->setChecked(config.renew);
    m_stopAtViolation->setChecked(config.stopAtViolation);
    m_proxied->setChecked(config.proxied);
    m_faults->setFaults(config.faults);
}

void LabSetup::setRunsChecks(bool runs) { m_checks->setChecked(runs); }

QString LabSetup::commandLine() const
{
    return subject() == LabSubject::Program ? programCommandLine(program())
                                            : stressCommandLine(config(), m_connection.target);
}

Status LabSetup::check() const
{
    if (subject() == LabSubject::Program)
        return checkProgramConfig(program());

    bool isNumber = true;
    const QString seed = m_seed->text().trimmed();
    if (!seed.isEmpty() && (seed.toULongLong(&isNumber) == 0 || !isNumber))
        return fail(
            ErrorKind::Usage, tr("enter a positive integer as the seed, or leave the field empty for a random seed"));
    const bool isCurrent = m_server->currentData().toInt() == currentConnection;
    if (isCurrent && m_connection.servers.isEmpty())
        return fail(
            ErrorKind::Usage, tr("the main window is not connected to a server; connect first, or select a sandbox"));
    if (isCurrent && m_connection.servers.first().topology == Topology::Sandbox)
        return fail(ErrorKind::Usage,
            tr("the stress lab cannot use this tab's sandbox; select one of the Sandbox options, which start their own "
               "servers"));

    // The core's message names an option of the CLI.
    const StressConfig chosen = config();
    const QList<StressChoice> known = stressFaults();
    for (const StressChoice& fault : known) {
        if (isCurrent && fault.needsSandbox && std::ranges::count(chosen.faults, fault.name, &FaultSpec::name) > 0)
            return fail(ErrorKind::Usage,
                tr("the fault %1 disrupts the server; select a sandbox as the server")
                    .arg(QLatin1StringView(fault.name)));
    }
    return checkConfig(chosen);
}

void LabSetup::useDemonstration()
{
    m_more->setChecked(true); // what it fills in is to be seen

    m_server->setCurrentIndex(m_server->findData(strategy().usesQuorum ? 3 : 1));

    const QStringList words = QString::fromLatin1(strategy().demonstration).split(QLatin1Char(' '), Qt::SkipEmptyParts);
    QList<FaultSpec> faults;
    for (qsizetype i = 0; i < words.size(); ++i) {
        const bool hasValue = i + 1 < words.size() && !words[i + 1].startsWith(QLatin1StringView("--"));
        applyOption(words[i], hasValue ? words[i + 1] : QString(), faults);
        i += hasValue ? 1 : 0;
    }
    m_faults->setFaults(faults);
}

void LabSetup::applyOption(const QString& option, const QString& value, QList<FaultSpec>& faults)
{
    const auto setRange = [&value](QSpinBox* least, QSpinBox* most) {
        const QStringList parts = value.split(QStringLiteral(".."));
        least->setValue(parts.first().toInt());
        most->setValue(parts.last().toInt());
    };
    if (option == QLatin1StringView("--clients"))
        m_clients->setValue(value.toInt());
    else if (option == QLatin1StringView("--keys"))
        m_keys->setValue(value.toInt());
    else if (option == QLatin1StringView("--ttl"))
        m_ttl->setValue(value.toInt());
    else if (option == QLatin1StringView("--hold"))
        setRange(m_holdLeast, m_holdMost);
    else if (option == QLatin1StringView("--retry"))
        setRange(m_retryLeast, m_retryMost);
    else if (option == QLatin1StringView("--renew"))
        m_renew->setChecked(true);
    else if (option == QLatin1StringView("--readers"))
        m_readers->setValue(value.toInt());
    else if (option == QLatin1StringView("--permits"))
        m_permits->setValue(value.toInt());
    else if (option == QLatin1StringView("--fault")) {
        if (const Result<FaultSpec> fault = parseFault(value.toUtf8()))
            faults.append(*fault);
    }
}

QByteArray LabSetup::saved() const
{
    QJsonObject object;
    for (const auto& [name, field] : fields())
        object.insert(name, valueOf(field));
    object.insert(QStringLiteral("adapter"), QString::fromUtf8(withMaskedUrls(m_adapter->text().toUtf8())));
    object.remove(QLatin1StringView("checks"));
    object.insert(QStringLiteral("strategy"), QString::fromLatin1(config().strategy));
    object.insert(QStringLiteral("program"), subject() == LabSubject::Program);
    QJsonArray faults;
    for (const FaultSpec& fault : m_faults->faults())
        faults.append(QString::fromUtf8(fault.text()));
    object.insert(QStringLiteral("faults"), faults);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

void LabSetup::restore(const QByteArray& saved)
{
    const QJsonObject object = QJsonDocument::fromJson(saved).object();
    for (const auto& [name, field] : fields()) {
        if (object.contains(name))
            setValue(field, object.value(name));
    }
    QList<FaultSpec> faults;
    for (const QJsonValue& text : object.value(QStringLiteral("faults")).toArray()) {
        if (const Result<FaultSpec> fault = parseFault(text.toString().toUtf8()))
            faults.append(*fault);
    }
    m_faults->setFaults(faults);

    if (object.contains(u"strategy") && !object.value(u"program").toBool())
        setStrategy(object.value(u"strategy").toString().toLatin1());
    setOptionsShown(hasChosenLoad(config()));
}

} // namespace lockscope
