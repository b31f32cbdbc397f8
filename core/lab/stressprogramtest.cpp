// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/stressprogramtest.h"

#include "base/async/objectthread.h"
#include "lab/programs/programtester.h"

namespace lockscope {

class ProgramTest::Thread final : public ObjectThread<ProgramTester> {
public:
    Thread(ProgramTest& owner, ProgramConfig config)
        : m_owner(owner)
        , m_config(std::move(config))
    {
    }

private:
    void live() override
    {
        ProgramTester tester(m_config, [this](const ProgramReport& report, bool isFinal) {
            const auto deliver = [&owner = m_owner, report, isFinal] { owner.take(report, isFinal); };
            QMetaObject::invokeMethod(&m_owner, deliver, Qt::QueuedConnection);
            if (isFinal)
                quit();
        });
        lead(tester);
    }

    ProgramTest& m_owner;
    const ProgramConfig m_config;
};

Result<std::unique_ptr<ProgramTest>> ProgramTest::start(const ProgramConfig& config)
{
    if (const Status usable = checkProgramConfig(config); !usable)
        return fail(usable.error());
    if (const Status port = checkProgramPort(config); !port)
        return fail(port.error());
    return std::unique_ptr<ProgramTest>(new ProgramTest(config));
}

ProgramTest::ProgramTest(const ProgramConfig& config)
    : m_thread(std::make_unique<Thread>(*this, config))
{
    m_thread->start();
}

ProgramTest::~ProgramTest()
{
    stop();
    m_thread->join();
}

void ProgramTest::stop()
{
    m_thread->post([](ProgramTester& tester) { tester.stop(); });
}

void ProgramTest::take(const ProgramReport& report, bool isFinal)
{
    m_report = report;
    if (isFinal)
        Q_EMIT finished();
    else
        Q_EMIT progressed();
}

} // namespace lockscope
