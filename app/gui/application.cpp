// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/application.h"

#include "base/async/signalwatcher.h"
#include "base/async/suspension.h"
#include "base/platform/tuning.h"
#include "base/text/argumentmask.h"
#include "base/text/translations.h"
#include "base/version.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/settings.h"
#include "common/style/defaultfont.h"
#include "common/style/icons.h"
#include "connections/givenpassword.h"
#include "connections/kubeaccess.h"
#include "connections/secretstore.h"
#include "deployment/followedaddress.h"
#include "deployment/livedeployment.h"
#include "deployment/traceflow.h"
#include "deployment/watchsession.h"
#include "errors/errortext.h"
#include "families/familyfilewatcher.h"
#include "gui/guioptions.h"
#include "operations/heldlocks.h"
#include "shell/screenshot.h"
#include "shell/shellwindow.h"
#include "tab/deploymenttab.h"
#include "tab/pastcontrol.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QTextStream>
#include <QThread>
#include <QTimer>

namespace lockscope {

namespace {

constexpr QSize screenshotSize { 1280, 800 };
constexpr Milliseconds signalPatience { 1500 };
constexpr Milliseconds displayLossPatience { 10'000 }; // for releasing the window's own locks

int printError(const Error& error)
{
    QTextStream(stderr) << QStringLiteral("lockscope: %1 (%2)\n").arg(errorMessage(error), errorHint(error));
    return exitStatus(error.kind);
}

bool isOnCommandLine(const ConnectionChoice& choice, const GuiOptions& options)
{
    if (options.deployments.isEmpty())
        return choice.spec.endpoints == options.choice.spec.endpoints;
    return std::ranges::any_of(options.deployments,
        [&choice](const SavedConnection& saved) { return saved.specs.first().endpoints == choice.spec.endpoints; });
}

/// $LOCKSCOPE_LANGUAGE, then the preference, then the system language.
QLocale preferredLocale(const Settings& settings)
{
    const QString language = settings.value(Setting::Language).toString();
    return language.isEmpty() || !qEnvironmentVariableIsEmpty("LOCKSCOPE_LANGUAGE") ? chosenLocale()
                                                                                    : QLocale(language);
}

DeploymentFactory liveFactory(const GuiOptions& options)
{
    return [options](const ConnectionChoice& choice) -> Result<std::unique_ptr<Deployment>> {
        DeploymentOptions live;
        live.specs = choice.masters();
        live.watch.leadsOn = mayLeadOn(live.specs);
        live.watch.databases = choice.databases;
        live.readOnly = choice.readOnly;
        live.environment = choice.environment;
        live.timeout = kubeTargetOf(live.specs) && !options.timeoutGiven ? defaultKubeTimeout : options.timeout;
        live.auditFile = qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE");
        live.watch.matches = choice.matches;
        live.watch.pace = options.pace;
        live.hasWindow = true;
        WatchSession::configure(live.watch);
        live.watch.batchesChanges = true;
        live.watch.listen = choice.listen;
        // Consent was given for the servers of the command line, not for any that is chosen later.
        live.watch.enableNotifications = options.enableNotifications && isOnCommandLine(choice, options);
        live.watch.commandTimeout = live.timeout;
        return LiveDeployment::create(live).transform(
            [](std::unique_ptr<LiveDeployment> made) -> std::unique_ptr<Deployment> { return made; });
    };
}

void prepareScreenshot(DeploymentTab& window, const QString& file)
{
    auto* screenshot = new Screenshot(&window, file, &window);
    QObject::connect(screenshot, &Screenshot::written, qApp, [] { QCoreApplication::exit(0); });
    // Anything that kept the picture from being taken is "no connection, or refused" to a script.
    QObject::connect(screenshot, &Screenshot::failed, qApp, [](const Error& error) {
        printError(error);
        QCoreApplication::exit(exitStatus(ErrorKind::Connect));
    });
}

/// Passwords from the command line or the environment replace those of the saved connection.
SavedConnection withGivenPasswords(SavedConnection saved, const ConnectionChoice& choice)
{
    saved.specs = choice.masters();
    if (!choice.spec.password.isEmpty()) {
        saved.passwordSource = PasswordSource::None;
        saved.environment = choice.environment;
    }
    return saved;
}

/// Each deployment connects and retries on its own. The first one is shown.
void openDeployments(ShellWindow& shell, const std::function<DeploymentTab*()>& openTab, const GuiOptions& options,
    const ConnectionChoice& choice)
{
    for (SavedConnection saved : options.deployments) {
        saved.environment = stricterOf(saved.environment, options.choice.environment);
        shell.connectSaved(openTab(), saved, choice);
    }
    shell.setCurrentTab(shell.tabs().first());
}

/// Opens what the command line names. If it names nothing, the last session continues.
void beginWatching(ShellWindow& shell, const GuiOptions& options, const ConnectionChoice& choice)
{
    const auto openTab = [&shell, &options] {
        DeploymentTab* tab = shell.openTab();
        if (!options.screenshotFile.isEmpty() && shell.tabs().size() == 1)
            prepareScreenshot(*tab, options.screenshotFile);
        return tab;
    };
    if (options.link)
        openTab()->openLink(*options.link, options.choice.environment);
    else if (!options.recording.isEmpty())
        openTab()->past()->openFile(options.recording);
    else if (!options.deployments.isEmpty())
        openDeployments(shell, openTab, options, choice);
    else if (options.saved)
        shell.connectSaved(openTab(), withGivenPasswords(*options.saved, choice), choice);
    else if (options.isAddressed || !options.screenshotFile.isEmpty())
        openTab()->connectTo(choice);
    else
        shell.resume(choice);
}

/// Stops the process after every trace has disconnected: a server would buffer MONITOR output for a stopped reader.
void suspendAfterTraces(const ShellWindow& shell)
{
    const auto pending = std::make_shared<int>(1);
    const auto disconnected = [pending] {
        if (--*pending == 0)
            suspendProcess();
    };
    for (const DeploymentTab* tab : shell.tabs()) {
        ++*pending;
        tab->session().trace().flow().suspend(disconnected);
    }
    disconnected();
}

/// An event loop would read from the display, and Xlib calls exit() as soon as a widget changes the cursor. The locks
/// and recordings therefore come first, and no widget is touched for them.
[[noreturn]] void endWithoutDisplay(const QList<DeploymentTab*>& tabs)
{
    (void)std::atexit([] { std::_Exit(EXIT_FAILURE); }); // runs first, because it is the latest
    qsizetype releasing = tabs.size();
    for (const DeploymentTab* tab : tabs) {
        QObject::connect(tab->heldLocks(), &HeldLocks::allReleased, tab, [&releasing] { --releasing; });
        tab->heldLocks()->releaseAll();
    }
    for (const QDeadlineTimer limit(displayLossPatience); releasing > 0 && !limit.hasExpired(); QThread::msleep(10)) {
        for (const QEvent::Type type : { QEvent::MetaCall, QEvent::FutureCallOut })
            QCoreApplication::sendPostedEvents(nullptr, type);
    }
    for (const DeploymentTab* tab : tabs) {
        if (Deployment* deployment = tab->deployment())
            (void)deployment->record(std::nullopt);
    }
    qDeleteAll(tabs);
    std::_Exit(EXIT_FAILURE);
}

/// When the X server goes away, Qt calls exit(), which destroys static objects that other threads still use. Its
/// warning is the only notice, and an exit handler would run after some of these objects are gone.
int runEventLoop(const ShellWindow& shell)
{
    static const ShellWindow* const running = &shell;
    static const QtMessageHandler former = qInstallMessageHandler(nullptr);
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext& context, const QString& message) {
        former(type, context, message);
        if (message.startsWith(u"The X11 connection broke") && QThread::currentThread() == running->thread())
            endWithoutDisplay(QList(running->tabs()));
    });
    const int status = QApplication::exec();
    qInstallMessageHandler(former);
    return status;
}

/// QApplication aborts without a display, which the help and the version do not need.
std::unique_ptr<QCoreApplication> createApplication(int& argc, char** argv)
{
    const bool onlyPrints = argc == 2 && QByteArrayList { "-h", "--help", "-v", "--version" }.contains(argv[1]);
    if (onlyPrints)
        return std::make_unique<QCoreApplication>(argc, argv);
    return std::make_unique<QApplication>(argc, argv);
}

} // namespace

int runGui(int argc, char** argv)
{
    keepHeapSmall();
    const std::unique_ptr<QCoreApplication> application = createApplication(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("lockscope"));
    QCoreApplication::setApplicationVersion(productVersion());
    Settings settings = Settings::standard();
    installTranslations(*application, preferredLocale(settings));
    Result<GuiOptions> options
        = parseGuiOptions(QCoreApplication::arguments(), qgetenv("LOCKSCOPE_URI"), passwordInEnvironment());
    maskUriPasswords(argc, argv);
    if (!options)
        return printError(options.error());
    if (!options->message.isEmpty()) {
        QTextStream(stdout) << options->message;
        return 0;
    }
    QGuiApplication::setApplicationDisplayName(QStringLiteral("Lockscope"));
    QGuiApplication::setDesktopFileName(QStringLiteral("org.lockscope.Lockscope"));
    const bool picture = !options->screenshotFile.isEmpty();
    // A picture must not depend on what this user's window looked like last.
    if (picture)
        settings = Settings::inMemory();
    rememberSystemTheme();
    useWindowFont();
    applyTheme(options->theme.value_or(settings.themeMode()));
    QGuiApplication::setWindowIcon(themedIcon(QStringLiteral("lockscope")));
    FamilyFileWatcher families(options->familiesFile.isEmpty() ? standardFamilyFile() : options->familiesFile);
    families.load();
    families.follow();
    ConnectionChoice choice = options->choice;
    // Consent to notifications means to hear them.
    if (!options->listenGiven && !options->enableNotifications)
        choice.listen = settings.listenChoice();
    // What the operator once said of this server holds until another word is given. What a shell says of all its
    // servers does not take the protection of one away.
    if (!options->environmentGiven)
        choice.environment = stricterOf(settings.environmentOf(choice.masters()), choice.environment);
    choice.readOnly = choice.readOnly || (options->saved && options->saved->readOnly);
    const SavedConnectionsFile book;
    KeychainSecretStore secrets;
    ShellWindow shell({ liveFactory(*options), settings, book, secrets,
        { options->choice.readOnly, !picture, options->verifyRate, qEnvironmentVariable("LOCKSCOPE_AUDIT_FILE"),
            !picture } });
    shell.setFamilyFile(families);
    int endedBy = 0;
    SignalWatcher signalWatcher;
    signalWatcher.catchStops();
    QObject::connect(&signalWatcher, &SignalWatcher::stopRequested, &shell, [&shell] { suspendAfterTraces(shell); });
    QObject::connect(&signalWatcher, &SignalWatcher::terminationRequested, qApp, [&](int signal) {
        if (std::exchange(endedBy, signal) != 0)
            return QCoreApplication::exit(); // somebody is in a hurry
        shell.end();
        // No server, and no secret service, may keep us longer.
        QTimer::singleShot(signalPatience, qApp, [] { QCoreApplication::exit(); });
    });
    if (picture)
        shell.resize(screenshotSize);
    // From the event loop: what fails at once, and ends the program, would otherwise do so before there is a loop to
    // end.
    QMetaObject::invokeMethod(
        &shell,
        [&] {
            beginWatching(shell, *options, choice);
            shell.show();
        },
        Qt::QueuedConnection);
    const int status = runEventLoop(shell);
    return endedBy != 0 ? signalStatus + endedBy : status;
}

} // namespace lockscope
