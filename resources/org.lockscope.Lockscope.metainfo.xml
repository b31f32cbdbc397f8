<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.lockscope.Lockscope</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Lockscope</name>
  <summary>See, understand and safely release distributed locks in Redis</summary>
  <summary xml:lang="zh_CN">查看、理解并安全释放 Redis 中的分布式锁</summary>
  <description>
    <p>Lockscope shows the locks on a Redis server in real time, with their holder, remaining TTL, age and renewals.</p>
    <p xml:lang="zh_CN">Lockscope 实时显示 Redis 服务器上的锁：由谁持有、还剩多久、从何时开始、续期了多少次。</p>
    <p>Operators can acquire, extend and release locks, and force-release an abandoned lock. Each force-release checks the holder's token and is recorded in an audit log.</p>
    <p xml:lang="zh_CN">运维人员可以获取、续期和释放锁，也可以强制释放持有者遗留的锁：仅当所见的持有者仍持有该锁时才会执行，并且原因会写入审计日志。</p>
    <ul>
      <li>Shows whether the lock list is complete and up to date</li>
      <li xml:lang="zh_CN">始终说明数据有多完整、多新，以及哪里有缺口</li>
      <li>A read-only mode that refuses every write before a byte is sent</li>
      <li xml:lang="zh_CN">只读模式会在发送任何字节之前拒绝一切写入</li>
      <li>A command-line tool with JSON output: lockscope-cli</li>
      <li xml:lang="zh_CN">终端中同样可用，并支持 JSON：lockscope-cli</li>
    </ul>
  </description>
  <developer id="org.lockscope">
    <name>The Lockscope developers</name>
  </developer>
  <launchable type="desktop-id">org.lockscope.Lockscope.desktop</launchable>
  <categories>
    <category>Development</category>
    <category>Database</category>
  </categories>
  <provides>
    <binary>lockscope</binary>
    <binary>lockscope-cli</binary>
    <mediatype>application/x-lockscope-recording</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="2.0.0" date="2027-01-08"/>
    <release version="1.1.0" date="2027-01-05"/>
    <release version="1.0.0" date="2027-01-04"/>
    <release version="0.9.0" date="2027-01-03"/>
    <release version="0.8.0" date="2027-01-02"/>
    <release version="0.7.0" date="2027-01-01"/>
    <release version="0.6.0" date="2026-12-31"/>
    <release version="0.5.0" date="2026-12-30"/>
    <release version="0.4.0" date="2026-12-29"/>
    <release version="0.3.0" date="2026-12-26"/>
    <release version="0.2.0" date="2026-12-26"/>
    <release version="0.1.0" date="2026-11-22"/>
  </releases>
</component>
