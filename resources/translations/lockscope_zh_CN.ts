<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en_US">
<context>
    <name>ConnectionText</name>
    <message>
        <source>Quorum of %1 masters</source>
        <translation>法定多数组（%1 个主节点）</translation>
    </message>
    <message>
        <source>Sentinel</source>
        <translation>Sentinel</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Sandbox</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>Unix socket</source>
        <translation>Unix 套接字</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>client key</source>
        <translation>客户端密钥</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>已接受</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Encrypt (TLS)</source>
        <translation>加密（TLS）</translation>
    </message>
    <message>
        <source>Ping</source>
        <translation>Ping</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>keyspace notifications are off</source>
        <translation>键空间通知已关闭</translation>
    </message>
    <message>
        <source>the password command is empty</source>
        <translation>密码命令为空</translation>
    </message>
    <message>
        <source>Read locks</source>
        <translation>读取锁</translation>
    </message>
    <message>
        <source>allowed</source>
        <translation>允许</translation>
    </message>
    <message numerus="yes">
        <source>%Ln masters</source>
        <translation>
            <numerusform>%Ln 个主节点</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown field &apos;%1&apos;</source>
        <translation>未知字段“%1”</translation>
    </message>
    <message>
        <source>The SSH settings (%1) cannot be imported. Enter them manually.</source>
        <translation>无法导入 SSH 设置（%1），请手动输入。</translation>
    </message>
    <message>
        <source>The connection cannot be used: %1.</source>
        <translation>无法使用此连接：%1。</translation>
    </message>
    <message>
        <source>The password command was not imported: %1</source>
        <translation>未导入密码命令：%1</translation>
    </message>
    <message>
        <source>the file contains more than %1 connections</source>
        <translation>文件中的连接数超过 %1</translation>
    </message>
    <message>
        <source>Resolve the address</source>
        <translation>解析地址</translation>
    </message>
    <message>
        <source>Authenticate</source>
        <translation>身份验证</translation>
    </message>
    <message>
        <source>Find the master</source>
        <translation>查找主节点</translation>
    </message>
    <message>
        <source>Find the nodes</source>
        <translation>查找节点</translation>
    </message>
    <message>
        <source>Change detection</source>
        <translation>变更检测</translation>
    </message>
    <message>
        <source>encrypted; the certificate is valid</source>
        <translation>已加密；证书有效</translation>
    </message>
    <message>
        <source>replied</source>
        <translation>已响应</translation>
    </message>
    <message>
        <source>encrypted, but the server&apos;s identity is not verified</source>
        <translation>已加密，但未验证服务器身份</translation>
    </message>
    <message>
        <source>Select the CA certificate and turn on certificate verification.</source>
        <translation>请选择 CA 证书并启用证书验证。</translation>
    </message>
    <message>
        <source>the user is not permitted to run INFO</source>
        <translation>该用户没有执行 INFO 的权限</translation>
    </message>
    <message>
        <source>%1, master</source>
        <translation>%1，主节点</translation>
    </message>
    <message>
        <source>%1, replica</source>
        <translation>%1，副本</translation>
    </message>
    <message>
        <source>Locks are acquired on the master. Connect to the master instead.</source>
        <translation>锁是在主节点上获取的，请改为连接主节点。</translation>
    </message>
    <message>
        <source>the server does not support %1</source>
        <translation>服务器不支持 %1</translation>
    </message>
    <message>
        <source>the user is not permitted to run %1</source>
        <translation>该用户没有执行 %1 的权限</translation>
    </message>
    <message>
        <source>This server is a cluster node. Select Cluster as the connection type to see all locks.</source>
        <translation>此服务器是集群节点。请将连接类型设为“集群”以查看所有锁。</translation>
    </message>
    <message>
        <source>Changes are detected by client tracking or polling instead.</source>
        <translation>将改用客户端跟踪或轮询来检测变更。</translation>
    </message>
    <message>
        <source>the server is not a Sentinel</source>
        <translation>该服务器不是 Sentinel</translation>
    </message>
    <message>
        <source>Enter the Sentinel addresses (usually port 26379), or select Standalone as the connection type.</source>
        <translation>请输入 Sentinel 地址（端口通常为 26379），或将连接类型设为“单机”。</translation>
    </message>
    <message>
        <source>the Sentinel has no master named %1</source>
        <translation>该 Sentinel 上没有名为 %1 的主节点</translation>
    </message>
    <message>
        <source>Run SENTINEL MASTERS in redis-cli to list the names.</source>
        <translation>在 redis-cli 中运行 SENTINEL MASTERS 可列出主节点名称。</translation>
    </message>
    <message>
        <source>This Sentinel monitors no masters. Check that the address is correct.</source>
        <translation>此 Sentinel 未监控任何主节点。请检查地址是否正确。</translation>
    </message>
    <message>
        <source>Known masters: %1. Enter one of these as the master name.</source>
        <translation>已知的主节点：%1。请输入其中一个作为主节点名称。</translation>
    </message>
    <message>
        <source>the server is not a cluster node</source>
        <translation>该服务器不是集群节点</translation>
    </message>
    <message>
        <source>Select Standalone as the connection type, or enter the address of a cluster node.</source>
        <translation>请将连接类型设为“单机”，或输入集群节点的地址。</translation>
    </message>
    <message numerus="yes">
        <source>%1; %2 slots are not served</source>
        <translation>
            <numerusform>%1；%2 个槽位没有节点负责</numerusform>
        </translation>
    </message>
    <message>
        <source>Locks in those slots cannot be read or acquired. Run CLUSTER NODES in redis-cli to find the affected nodes.</source>
        <translation>无法读取或获取这些槽位中的锁。请在 redis-cli 中运行 CLUSTER NODES 查找受影响的节点。</translation>
    </message>
    <message>
        <source>--password-command and --password-file cannot be combined</source>
        <translation>--password-command 与 --password-file 不能同时使用</translation>
    </message>
    <message>
        <source>the password command %1 did not finish within %2 s</source>
        <translation>密码命令 %1 未在 %2 秒内结束</translation>
    </message>
    <message>
        <source>exited with status %1</source>
        <translation>已退出，退出码为 %1</translation>
    </message>
    <message>
        <source>Install ssh on this machine and try again.</source>
        <translation>请在本机安装 ssh 后重试。</translation>
    </message>
    <message>
        <source>Check the SSH host name, or its entry in ~/.ssh/config.</source>
        <translation>请检查 SSH 主机名或其在 ~/.ssh/config 中的配置。</translation>
    </message>
    <message>
        <source>Check that the file exists, is readable, and is in PEM format.</source>
        <translation>请检查文件是否存在、可读且为 PEM 格式。</translation>
    </message>
    <message>
        <source>Select the CA certificate provided by the server&apos;s administrator.</source>
        <translation>请选择服务器管理员提供的 CA 证书。</translation>
    </message>
    <message>
        <source>Renew the certificate, and check this machine&apos;s clock.</source>
        <translation>请更新证书，并检查本机时钟。</translation>
    </message>
    <message>
        <source>Replace the certificate, or select a different CA certificate.</source>
        <translation>请更换证书，或选择其他 CA 证书。</translation>
    </message>
    <message>
        <source>The server accepts only local connections (protected mode). Set a password on the server, or connect through SSH.</source>
        <translation>服务器仅接受本地连接（保护模式）。请为服务器设置密码，或通过 SSH 连接。</translation>
    </message>
    <message>
        <source>No password was sent. Select a password source, or enter the password.</source>
        <translation>未发送密码。请选择密码来源或输入密码。</translation>
    </message>
    <message>
        <source>Wrong password for user &apos;default&apos;. If the password belongs to another user, enter that username too.</source>
        <translation>用户“default”的密码错误。如果该密码属于其他用户，请同时输入用户名。</translation>
    </message>
    <message>
        <source>This server is a cluster node. Select Cluster as the connection type.</source>
        <translation>此服务器是集群节点。请将连接类型设为“集群”。</translation>
    </message>
    <message>
        <source>Check that the server is running, listens on this address and port, and is not blocked by a firewall.</source>
        <translation>请检查服务器是否正在运行、是否监听此地址和端口，以及是否被防火墙拦截。</translation>
    </message>
    <message>
        <source>Check the host name. If the name resolves only on another machine, connect through SSH.</source>
        <translation>请检查主机名。如果该名称只能在另一台机器上解析，请通过 SSH 连接。</translation>
    </message>
    <message>
        <source>Check that this is a Redis port. If the port requires TLS, turn TLS on.</source>
        <translation>请确认这是 Redis 端口。如果该端口要求 TLS，请启用 TLS。</translation>
    </message>
    <message>
        <source>the connection has no URI</source>
        <translation>该连接没有 URI</translation>
    </message>
    <message>
        <source>&apos;match&apos; must be a list of key patterns</source>
        <translation>&apos;match&apos; 必须是键模式列表</translation>
    </message>
    <message>
        <source>unknown environment: use development, staging, production or unspecified</source>
        <translation>未知的环境：请使用 development、staging、production 或 unspecified</translation>
    </message>
    <message>
        <source>Standalone</source>
        <translation>单机</translation>
    </message>
    <message>
        <source>several saved connections are named %1; use GROUP/NAME</source>
        <translation>有多个已保存的连接名为 %1，请使用 GROUP/NAME 形式</translation>
    </message>
    <message>
        <source>there are no saved connections</source>
        <translation>没有已保存的连接</translation>
    </message>
    <message>
        <source>no saved connection is named %1; available: %2</source>
        <translation>没有名为 %1 的已保存连接；可用的连接：%2</translation>
    </message>
    <message>
        <source>duplicate connection ID</source>
        <translation>连接 ID 重复</translation>
    </message>
    <message>
        <source>Client tracking is used instead, but it cannot distinguish a released lock from an expired one.</source>
        <translation>将改用客户端跟踪，但这种方式无法区分锁是被释放还是已过期。</translation>
    </message>
    <message>
        <source>This connection&apos;s username and password are for the master, not the Sentinels. Check that the master accepts these credentials.</source>
        <translation>此连接的用户名和密码用于主节点，而非 Sentinel。请确认主节点接受这些凭据。</translation>
    </message>
    <message>
        <source>The database number is out of range (servers have 16 databases by default). Select a lower number. If the server is a cluster node, select Cluster as the connection type instead.</source>
        <translation>数据库编号超出范围（服务器默认有 16 个数据库）。请选择较小的编号。如果服务器是集群节点，请将连接类型改为“集群”。</translation>
    </message>
    <message>
        <source>Check that the path is correct, that the server is running, and that you have read and write access to the socket.</source>
        <translation>请检查路径是否正确、服务器是否正在运行，以及您是否有该套接字的读写权限。</translation>
    </message>
    <message>
        <source>The original connection accepted any certificate. Lockscope will verify the certificate unless you turn verification off.</source>
        <translation>原连接不验证证书。Lockscope 会验证证书，除非您关闭验证。</translation>
    </message>
    <message>
        <source>the groups in the file contain no connections</source>
        <translation>文件中的分组不包含任何连接</translation>
    </message>
    <message>
        <source>The node does not belong to a cluster. Run CLUSTER NODES in redis-cli for details.</source>
        <translation>该节点不属于任何集群。详情请在 redis-cli 中运行 CLUSTER NODES 查看。</translation>
    </message>
    <message>
        <source>the password command %1 failed: %2</source>
        <translation>密码命令 %1 失败：%2</translation>
    </message>
    <message>
        <source>line %1 is invalid or uses unsupported YAML syntax</source>
        <translation>第 %1 行无效，或使用了不支持的 YAML 语法</translation>
    </message>
    <message>
        <source>Check that this port uses TLS. The server may also require a client certificate and key, or may have rejected the certificate that you provided.</source>
        <translation>请确认此端口使用 TLS。服务器也可能要求客户端证书和密钥，或拒绝了您提供的证书。</translation>
    </message>
    <message>
        <source>The Sentinel requires its own credentials. Check the Sentinel username and password for this connection.</source>
        <translation>Sentinel 需要单独的凭据。请检查此连接的 Sentinel 用户名和密码。</translation>
    </message>
    <message>
        <source>Lockscope can get the cluster layout from other nodes. If this node was removed permanently, delete its address from the list.</source>
        <translation>Lockscope 可以从其他节点获取集群拓扑。如果此节点已永久移除，请从列表中删除其地址。</translation>
    </message>
    <message>
        <source>The connection is open, but there is no reply. The server may be suspended or blocked by a slow script, or the port may belong to another service.</source>
        <translation>连接已建立，但没有响应。服务器可能已挂起或被慢脚本阻塞，该端口也可能属于其他服务。</translation>
    </message>
    <message>
        <source>&apos;read_only&apos; must be true or false. The connection is read-only until you fix this</source>
        <translation>“read_only”必须为 true 或 false。修复之前该连接为只读</translation>
    </message>
    <message>
        <source>unknown field &apos;%1&apos; (did you mean &apos;%2&apos;?). The connection is read-only until you fix this</source>
        <translation>未知字段“%1”（是否要输入“%2”？）。修复之前该连接为只读</translation>
    </message>
    <message>
        <source>&apos;password&apos; must be none, ask, keychain or command. Until you fix this, you will be prompted for the password</source>
        <translation>“password”必须为 none、ask、keychain 或 command。修复之前会提示输入密码</translation>
    </message>
    <message>
        <source>the connection has TLS enabled, so its address must start with rediss://</source>
        <translation>该连接启用了 TLS，因此地址必须以 rediss:// 开头</translation>
    </message>
    <message>
        <source>the file is not a valid export from RedisInsight, RESP.app, Another Redis Desktop Manager, Tiny RDM or Lockscope</source>
        <translation>该文件不是 RedisInsight、RESP.app、Another Redis Desktop Manager、Tiny RDM 或 Lockscope 的有效导出文件</translation>
    </message>
    <message>
        <source>The host key is unknown or has changed. Run %1 in a terminal, and accept the key only if its fingerprint matches the one provided by your administrator.</source>
        <translation>主机密钥未知或已更改。请在终端运行 %1，仅当指纹与管理员提供的一致时才接受该密钥。</translation>
    </message>
    <message>
        <source>&apos;databases&apos; must be &apos;all&apos; or a list such as 0,3-5</source>
        <translation>&apos;databases&apos; 必须是 &apos;all&apos; 或 0,3-5 这样的列表</translation>
    </message>
    <message>
        <source>The Kubernetes Secret was not imported: %1</source>
        <translation>未导入 Kubernetes Secret：%1</translation>
    </message>
    <message>
        <source>the context name &apos;%1&apos; is not supported. Rename the context so that it has no spaces or commas and does not begin with a hyphen</source>
        <translation>不支持上下文名称“%1”。请重命名该上下文，使其不含空格或逗号，且不以连字符开头</translation>
    </message>
    <message>
        <source>a Kubernetes target cannot be combined with a Unix socket, the sandbox, SSH or another target</source>
        <translation>Kubernetes 目标不能与 Unix 套接字、沙箱、SSH 或另一个目标同时使用</translation>
    </message>
    <message>
        <source>a Kubernetes Secret requires a Kubernetes target (--kube)</source>
        <translation>使用 Kubernetes Secret 时必须指定 Kubernetes 目标（--kube）</translation>
    </message>
    <message>
        <source>a Kubernetes Secret must be given as NAME or NAME:KEY</source>
        <translation>Kubernetes Secret 的格式必须是 NAME 或 NAME:KEY</translation>
    </message>
    <message>
        <source>enter a valid context and namespace</source>
        <translation>请输入有效的上下文和命名空间</translation>
    </message>
    <message>
        <source>only the keys on this cluster node are visible</source>
        <translation>只能看到此集群节点上的键</translation>
    </message>
    <message>
        <source>The server did not reply. Check that the address is correct and that no firewall is dropping the connection.</source>
        <translation>服务器没有响应。请检查地址是否正确，以及防火墙是否丢弃了数据包。</translation>
    </message>
    <message>
        <source>the server&apos;s configuration cannot be read</source>
        <translation>无法读取服务器配置</translation>
    </message>
    <message>
        <source>a field contains an unexpected value, such as a username in the host field</source>
        <translation>某个字段的值不符合预期，例如主机字段中含有用户名</translation>
    </message>
    <message>
        <source>the server address is ambiguous (%1); fix it in the exported file</source>
        <translation>服务器地址不明确（%1），请在导出文件中修正</translation>
    </message>
    <message>
        <source>connected to %1 using kubectl</source>
        <translation>已通过 kubectl 连接到 %1</translation>
    </message>
    <message>
        <source>no password was found in Secret %1. Use NAME:KEY with one of these keys: %2</source>
        <translation>在 Secret %1 中未找到密码。请使用 NAME:KEY 并指定以下键之一：%2</translation>
    </message>
    <message>
        <source>no slots are assigned to any node</source>
        <translation>所有节点均未分配槽位</translation>
    </message>
    <message>
        <source>the output contained no password</source>
        <translation>输出中没有密码</translation>
    </message>
    <message>
        <source>the password refresh interval must be off or between 1s and 24h</source>
        <translation>密码刷新间隔必须在 1s 到 24h 之间，或设为 off</translation>
    </message>
    <message>
        <source>The user %1 does not exist or is disabled, or the password is wrong. An administrator can check with ACL GETUSER %1.</source>
        <translation>用户 %1 不存在或已被禁用，也可能是密码错误。管理员可以用 ACL GETUSER %1 检查。</translation>
    </message>
    <message>
        <source>This cluster supports only database 0. Valkey 9 clusters can have multiple databases.</source>
        <translation>此集群仅支持数据库 0。Valkey 9 集群可以有多个数据库。</translation>
    </message>
    <message>
        <source>The servers redirect clients to this address, so it must be reachable from this machine. If the address is internal, connect through SSH or configure the servers to announce a different address.</source>
        <translation>服务器会将客户端重定向到此地址，因此本机必须能访问它。如果是内网地址，请通过 SSH 连接，或将服务器配置为通告其他地址。</translation>
    </message>
    <message>
        <source>A majority of the masters must be reachable before a lock can be acquired.</source>
        <translation>只有过半数的主节点可访问时，才能获取锁。</translation>
    </message>
    <message>
        <source>Locks in this node&apos;s slots are not visible while the node is unreachable.</source>
        <translation>此节点不可达期间，无法看到其槽位中的锁。</translation>
    </message>
    <message>
        <source>the file does not contain a list of connections</source>
        <translation>该文件的内容不是连接列表</translation>
    </message>
    <message>
        <source>The command %1 must be able to connect without prompting. Add your key to the SSH agent (ssh-add) or to ~/.ssh/config, and authorize the key on the SSH host.</source>
        <translation>命令 %1 必须无需交互即可连接。请将密钥添加到 SSH agent（ssh-add）或 ~/.ssh/config，并在 SSH 主机上授权该密钥。</translation>
    </message>
    <message>
        <source>To grant the permission, run ACL SETUSER %1 +%2. For the permissions needed to view and modify locks, see docs/access-rights.md.</source>
        <translation>要授予该权限，请运行 ACL SETUSER %1 +%2。查看和修改锁所需的权限见 docs/access-rights.md。</translation>
    </message>
    <message>
        <source>Another Sentinel can be used in place of this one.</source>
        <translation>可以用其他 Sentinel 代替此 Sentinel。</translation>
    </message>
    <message>
        <source>The following items are embedded in the exported file: %1. Save each one as a separate file, then select those files in the connection settings.</source>
        <translation>导出文件内嵌了以下内容：%1。请分别保存为文件，然后在连接设置中选择这些文件。</translation>
    </message>
    <message>
        <source>Some settings were not recognized: %1. The connection is read-only until you review its settings.</source>
        <translation>部分设置无法识别：%1。在您核对设置之前，该连接保持只读。</translation>
    </message>
    <message>
        <source>connected over SSH through %1</source>
        <translation>已通过 SSH（%1）连接</translation>
    </message>
    <message>
        <source>The command was renamed or disabled. Lockscope needs this command to list locks.</source>
        <translation>该命令已被重命名或禁用。Lockscope 需要此命令才能列出锁。</translation>
    </message>
    <message>
        <source>keyspace notification flags: %1; key count: %2</source>
        <translation>键空间通知标志：%1；键数：%2</translation>
    </message>
    <message>
        <source>The connection uses SSH (%1). SSH keys are not imported; Lockscope uses your existing keys instead.</source>
        <translation>该连接使用 SSH（%1）。SSH 密钥不会被导入，Lockscope 将使用您现有的密钥。</translation>
    </message>
    <message>
        <source>Lockscope is reconnecting to the Sentinel without credentials. It assumes that the credentials you entered are for the master.</source>
        <translation>Lockscope 正在不带凭据重新连接 Sentinel，并假定您输入的凭据用于主节点。</translation>
    </message>
    <message>
        <source>Run %1 in a terminal. If the command succeeds, the problem is between the SSH host and the Redis server. Check that the server address is reachable from the SSH host and that sshd allows forwarding.</source>
        <translation>请在终端运行 %1。如果成功，说明问题出在 SSH 主机与 Redis 服务器之间。请检查从 SSH 主机能否访问该服务器地址，以及 sshd 是否允许转发。</translation>
    </message>
    <message>
        <source>Use the host name from the certificate, or enter it in the Server name (SNI) field. If you do not recognize that name, someone may be intercepting the connection.</source>
        <translation>请使用证书中的主机名，或将该名称填入“服务器名称（SNI）”。如果您不认识证书中的名称，连接可能已被中间人劫持。</translation>
    </message>
    <message>
        <source>&apos;listen&apos; must be auto, notifications, tracking or poll. Lockscope is using auto</source>
        <translation>&apos;listen&apos; 必须是 auto、notifications、tracking 或 poll；已改用 auto</translation>
    </message>
    <message>
        <source>&apos;sentinel_password&apos; must be set to &apos;keychain&apos; because passwords are not read from this file</source>
        <translation>&apos;sentinel_password&apos; 必须为 keychain；不会从此文件读取密码</translation>
    </message>
</context>
<context>
    <name>lockscope::AcquireDialog</name>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Wait</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>&amp;Acquire</source>
        <translation>获取(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Acquire a lock</source>
        <translation>获取锁</translation>
    </message>
    <message>
        <source>Acquiring</source>
        <translation>正在获取</translation>
    </message>
    <message>
        <source>&amp;Key:</source>
        <translation>键(&amp;K)：</translation>
    </message>
    <message>
        <source>&amp;TTL:</source>
        <translation>TTL(&amp;T)：</translation>
    </message>
    <message>
        <source>&amp;Stop waiting</source>
        <translation>停止等待(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Database:</source>
        <translation>数据库(&amp;D)：</translation>
    </message>
    <message>
        <source>Rene&amp;w automatically until released</source>
        <translation>自动续期直至释放(&amp;W)</translation>
    </message>
    <message>
        <source>Acquired lock</source>
        <translation>已获取的锁</translation>
    </message>
    <message>
        <source>&amp;Maximum wait:</source>
        <translation>最长等待时间(&amp;M)：</translation>
    </message>
    <message>
        <source>Set a wait time, or contact the holder.</source>
        <translation>请设置等待时间，或联系持有者。</translation>
    </message>
    <message>
        <source>Waiting for the server…</source>
        <translation>正在等待服务器…</translation>
    </message>
    <message>
        <source>A fencing token is a number that increases each time the lock is acquired. The protected resource can use it to reject writes from a previous holder.</source>
        <translation>防护令牌是一个数字，每次获取锁时递增。受保护的资源可以据此拒绝先前持有者的写入。</translation>
    </message>
    <message>
        <source>The wait was canceled. The lock was not acquired.</source>
        <translation>已取消等待，未获取锁。</translation>
    </message>
    <message>
        <source>Acquires a Redlock on %1 independent masters. A majority must grant the lock before the TTL elapses. The lock expires after the TTL.</source>
        <translation>在 %1 个独立的主节点上获取 Redlock。必须在 TTL 耗尽前在过半数的主节点上加锁成功。锁会在 TTL 结束后过期。</translation>
    </message>
    <message>
        <source>With a &amp;fencing token</source>
        <translation>发放防护令牌(&amp;F)</translation>
    </message>
    <message>
        <source>Another client holds the lock. Waited %1 so far (timeout: %2).</source>
        <translation>该锁由其他客户端持有。已等待 %1，最长等待 %2。</translation>
    </message>
    <message>
        <source>Renews the lock at intervals of one third of its TTL while this window is open. Without renewal, the lock expires after its TTL.</source>
        <translation>在此窗口打开期间，每经过三分之一的 TTL 就为锁续期一次。如果不续期，锁会在 TTL 到期后过期。</translation>
    </message>
    <message>
        <source>Acquires the lock with a new random token if it is free. A plain lock is written with SET key token NX PX ttl. The lock expires after the TTL.</source>
        <translation>如果锁空闲，则用新的随机令牌获取锁。plain 格式的锁通过 SET key token NX PX ttl 写入。锁在 TTL 结束后过期。</translation>
    </message>
    <message>
        <source>Most libraries wait for a plain string. Redisson waits only for a lock in its own format.</source>
        <translation>大多数锁组件会等待普通字符串锁。Redisson 只会等待采用其自身格式的锁。</translation>
    </message>
    <message>
        <source>plain, unless Redisson uses this server</source>
        <translation>plain（除非 Redisson 在使用此服务器）</translation>
    </message>
    <message>
        <source>F&amp;ormat:</source>
        <translation>格式(&amp;O)：</translation>
    </message>
</context>
<context>
    <name>lockscope::ActChoice</name>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>C&amp;onnection:</source>
        <translation>连接(&amp;O)：</translation>
    </message>
    <message>
        <source>%1 %2 – %3</source>
        <translation>%1 %2 – %3</translation>
    </message>
    <message>
        <source>New TTL</source>
        <translation>新的 TTL</translation>
    </message>
    <message>
        <source>Skip related keys in other cluster slots</source>
        <translation>跳过其他集群槽位中的相关键</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>效果</translation>
    </message>
    <message>
        <source>New TT&amp;L:</source>
        <translation>新的 TTL(&amp;L)：</translation>
    </message>
    <message>
        <source>not available</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>Not available: %1</source>
        <translation>不可用：%1</translation>
    </message>
    <message>
        <source>C&amp;hoose an action:</source>
        <translation>操作(&amp;H)：</translation>
    </message>
    <message>
        <source>Releases the lock as the library would, regardless of the current token.</source>
        <translation>按锁组件自身的方式释放锁，不检查当前令牌。</translation>
    </message>
</context>
<context>
    <name>lockscope::ActionRegistry</name>
    <message>
        <source>&amp;Connect…</source>
        <translation>连接(&amp;C)…</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>刷新(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Enable notifications…</source>
        <translation>启用通知(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Close Lockscope</source>
        <translation>关闭 Lockscope</translation>
    </message>
    <message>
        <source>&amp;Acquire…</source>
        <translation>获取(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Force-release…</source>
        <translation>强制释放(&amp;F)…</translation>
    </message>
    <message>
        <source>Copy &amp;key</source>
        <translation>复制键(&amp;K)</translation>
    </message>
    <message>
        <source>Copy the key</source>
        <translation>复制键名</translation>
    </message>
    <message>
        <source>Copy &amp;token</source>
        <translation>复制令牌(&amp;T)</translation>
    </message>
    <message>
        <source>Copy the holder&apos;s token</source>
        <translation>复制持有者的令牌</translation>
    </message>
    <message>
        <source>Copy as &amp;JSON</source>
        <translation>复制为 JSON(&amp;J)</translation>
    </message>
    <message>
        <source>Copy as redis-cli co&amp;mmands</source>
        <translation>复制为 redis-cli 命令(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>C&amp;olumns</source>
        <translation>列(&amp;O)</translation>
    </message>
    <message>
        <source>Choose which columns are shown</source>
        <translation>选择显示哪些列</translation>
    </message>
    <message>
        <source>&amp;Details</source>
        <translation>详细信息(&amp;D)</translation>
    </message>
    <message>
        <source>Show or hide the details of the selected lock</source>
        <translation>显示或隐藏所选锁的详细信息</translation>
    </message>
    <message>
        <source>Theme: &amp;system</source>
        <translation>主题：跟随系统(&amp;S)</translation>
    </message>
    <message>
        <source>Theme: &amp;light</source>
        <translation>主题：浅色(&amp;L)</translation>
    </message>
    <message>
        <source>Always light</source>
        <translation>始终为浅色</translation>
    </message>
    <message>
        <source>Theme: dar&amp;k</source>
        <translation>主题：深色(&amp;K)</translation>
    </message>
    <message>
        <source>Always dark</source>
        <translation>始终为深色</translation>
    </message>
    <message>
        <source>&amp;Full screen</source>
        <translation>全屏(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About Lockscope</source>
        <translation>关于 Lockscope(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Why this state?</source>
        <translation>为何是此状态？(&amp;W)</translation>
    </message>
    <message>
        <source>Saved &amp;views</source>
        <translation>已保存的视图(&amp;V)</translation>
    </message>
    <message>
        <source>Choose a saved view</source>
        <translation>选择已保存的视图</translation>
    </message>
    <message>
        <source>&amp;Save this view…</source>
        <translation>保存当前视图(&amp;S)…</translation>
    </message>
    <message>
        <source>&amp;Ended locks</source>
        <translation>已结束的锁(&amp;E)</translation>
    </message>
    <message>
        <source>Reduce &amp;motion</source>
        <translation>减少动画(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Find my locks…</source>
        <translation>查找我的锁(&amp;F)…</translation>
    </message>
    <message>
        <source>&amp;Audit log…</source>
        <translation>审计日志(&amp;A)…</translation>
    </message>
    <message>
        <source>Show the &amp;value…</source>
        <translation>显示值(&amp;V)…</translation>
    </message>
    <message>
        <source>Ser&amp;ver</source>
        <translation>服务器(&amp;V)</translation>
    </message>
    <message>
        <source>M&amp;y locks</source>
        <translation>我的锁(&amp;Y)</translation>
    </message>
    <message>
        <source>Stress la&amp;b</source>
        <translation>压力实验室(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Save this connection…</source>
        <translation>保存此连接(&amp;S)…</translation>
    </message>
    <message>
        <source>Copy an incident &amp;note</source>
        <translation>复制故障记录(&amp;N)</translation>
    </message>
    <message>
        <source>Wall board</source>
        <translation>看板</translation>
    </message>
    <message>
        <source>H&amp;ide tokens and hosts</source>
        <translation>隐藏令牌和主机(&amp;I)</translation>
    </message>
    <message>
        <source>&amp;Previous change</source>
        <translation>上一次变化(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Next change</source>
        <translation>下一次变化(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;History</source>
        <translation>历史(&amp;H)</translation>
    </message>
    <message>
        <source>Al&amp;erts</source>
        <translation>告警(&amp;E)</translation>
    </message>
    <message>
        <source>Add, edit, test and open saved connections</source>
        <translation>添加、编辑、测试和打开已保存的连接</translation>
    </message>
    <message>
        <source>&amp;Lock libraries…</source>
        <translation>锁组件(&amp;L)…</translation>
    </message>
    <message>
        <source>Rescan the keyspace now</source>
        <translation>立即重新扫描键空间</translation>
    </message>
    <message>
        <source>&amp;Deep scan</source>
        <translation>深度扫描(&amp;D)</translation>
    </message>
    <message>
        <source>Read every candidate key instead of sampling large groups</source>
        <translation>读取所有候选键，不再对大型分组抽样</translation>
    </message>
    <message>
        <source>Acquire a lock manually</source>
        <translation>手动获取锁</translation>
    </message>
    <message>
        <source>Review and force-release the selected locks</source>
        <translation>检查并强制释放所选的锁</translation>
    </message>
    <message>
        <source>Explain the lock&apos;s state and show the evidence</source>
        <translation>解释锁的状态并显示依据</translation>
    </message>
    <message>
        <source>Show the key&apos;s value as text, bytes or elements</source>
        <translation>以文本、字节或元素形式显示键的值</translation>
    </message>
    <message>
        <source>Copy l&amp;ink</source>
        <translation>复制链接(&amp;I)</translation>
    </message>
    <message>
        <source>Copy a link that opens this lock on this server</source>
        <translation>复制链接，用于打开此服务器上的这个锁</translation>
    </message>
    <message>
        <source>Copy a Markdown summary of the lock, holder, evidence and actions</source>
        <translation>复制 Markdown 摘要（包含锁、持有者、依据和操作）</translation>
    </message>
    <message>
        <source>Gr&amp;oup short-lived locks</source>
        <translation>合并短时锁(&amp;O)</translation>
    </message>
    <message>
        <source>Save the current filter, sort order and columns</source>
        <translation>保存当前的筛选条件、排序和列</translation>
    </message>
    <message>
        <source>Show server details, scan coverage and the load that Lockscope generates</source>
        <translation>显示服务器详情、扫描覆盖范围和 Lockscope 产生的负载</translation>
    </message>
    <message>
        <source>Check whether this deployment is safe for locks, and review permissions</source>
        <translation>检查此部署用作锁服务是否安全，并查看权限</translation>
    </message>
    <message>
        <source>Show or hide the locks that you hold</source>
        <translation>显示或隐藏您持有的锁</translation>
    </message>
    <message>
        <source>Highlight changes without animation</source>
        <translation>高亮显示变更，但不使用动画</translation>
    </message>
    <message>
        <source>Show a full-screen dashboard; Esc closes it</source>
        <translation>显示全屏仪表盘；按 Esc 关闭</translation>
    </message>
    <message>
        <source>Presentation mode: hide tokens and hosts, and disable force-release</source>
        <translation>投屏模式：隐藏令牌和主机，并禁用强制释放</translation>
    </message>
    <message>
        <source>Switch to full screen</source>
        <translation>切换到全屏</translation>
    </message>
    <message>
        <source>Go to the previous acquisition or release of the selected lock</source>
        <translation>跳转到所选锁的上一次获取或释放</translation>
    </message>
    <message>
        <source>Go to the next acquisition or release of the selected lock</source>
        <translation>跳转到所选锁的下一次获取或释放</translation>
    </message>
    <message>
        <source>Ba&amp;ck to live</source>
        <translation>返回实时视图(&amp;C)</translation>
    </message>
    <message>
        <source>Return to the live view</source>
        <translation>返回实时视图</translation>
    </message>
    <message>
        <source>List all actions and their shortcuts</source>
        <translation>列出所有操作及其快捷键</translation>
    </message>
    <message>
        <source>Version and license</source>
        <translation>版本和许可证</translation>
    </message>
    <message>
        <source>Re&amp;load lock</source>
        <translation>刷新锁(&amp;L)</translation>
    </message>
    <message>
        <source>Lock</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>表格</translation>
    </message>
    <message>
        <source>View</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>帮助</translation>
    </message>
    <message>
        <source>Saved c&amp;onnections…</source>
        <translation>已保存的连接(&amp;O)…</translation>
    </message>
    <message>
        <source>Change the server or the connection options of this tab</source>
        <translation>更改此标签页的服务器或连接选项</translation>
    </message>
    <message>
        <source>&amp;New tab</source>
        <translation>新建标签页(&amp;N)</translation>
    </message>
    <message>
        <source>Show the Overview to open another deployment</source>
        <translation>显示概览，以便打开其他部署</translation>
    </message>
    <message>
        <source>Open &amp;recording…</source>
        <translation>打开录制文件(&amp;R)…</translation>
    </message>
    <message>
        <source>Open a recording in a new tab</source>
        <translation>在新标签页中打开录制文件</translation>
    </message>
    <message>
        <source>Try the &amp;demo</source>
        <translation>试用演示(&amp;D)</translation>
    </message>
    <message>
        <source>Enable &amp;writes…</source>
        <translation>启用写入(&amp;W)…</translation>
    </message>
    <message>
        <source>Allow this tab to write to production for up to 10 minutes</source>
        <translation>允许此标签页写入生产环境，最长 10 分钟</translation>
    </message>
    <message>
        <source>&amp;Preferences…</source>
        <translation>首选项(&amp;P)…</translation>
    </message>
    <message>
        <source>Close &amp;tab</source>
        <translation>关闭标签页(&amp;T)</translation>
    </message>
    <message>
        <source>Stop watching this deployment</source>
        <translation>停止监视此部署</translation>
    </message>
    <message>
        <source>Histor&amp;y of this lock</source>
        <translation>此锁的历史(&amp;Y)</translation>
    </message>
    <message>
        <source>Copy commands that inspect the lock and release it if the token still matches</source>
        <translation>复制命令，用于查看该锁并在令牌仍匹配时将其释放</translation>
    </message>
    <message>
        <source>Fil&amp;ter</source>
        <translation>筛选(&amp;T)</translation>
    </message>
    <message>
        <source>Group similar short-lived locks into one row; locks with problems are still listed separately</source>
        <translation>将相似的短期锁合并为一行；有问题的锁仍单独列出</translation>
    </message>
    <message>
        <source>Alert &amp;on this filter…</source>
        <translation>按此筛选条件告警(&amp;O)…</translation>
    </message>
    <message>
        <source>Create an alert rule from the filter</source>
        <translation>根据筛选条件创建告警规则</translation>
    </message>
    <message>
        <source>&amp;Locks</source>
        <translation>锁(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Go to…</source>
        <translation>转到(&amp;G)…</translation>
    </message>
    <message>
        <source>Doct&amp;or</source>
        <translation>诊断(&amp;O)</translation>
    </message>
    <message>
        <source>Show current alerts, rules and silences</source>
        <translation>显示当前告警、规则和静默</translation>
    </message>
    <message>
        <source>&amp;Go to time…</source>
        <translation>跳转到时间(&amp;G)…</translation>
    </message>
    <message>
        <source>Next tab</source>
        <translation>下一个标签页</translation>
    </message>
    <message>
        <source>Switch to the next tab</source>
        <translation>切换到下一个标签页</translation>
    </message>
    <message>
        <source>Previous tab</source>
        <translation>上一个标签页</translation>
    </message>
    <message>
        <source>Switch to the previous tab</source>
        <translation>切换到上一个标签页</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>Open the manual at the section for the current page</source>
        <translation>打开手册中与当前页面对应的章节</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>部署</translation>
    </message>
    <message>
        <source>Show this &amp;holder&apos;s locks</source>
        <translation>显示此持有者的锁(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Diagnose…</source>
        <translation>诊断(&amp;D)…</translation>
    </message>
    <message>
        <source>Go to the &amp;problems</source>
        <translation>转到问题列表(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Export incident…</source>
        <translation>导出事故报告(&amp;E)…</translation>
    </message>
    <message>
        <source>Configure the language, theme, recording, server load and safety limit</source>
        <translation>设置语言、主题、录制、服务器负载和安全上限</translation>
    </message>
    <message>
        <source>Move the focus to the most severe problem</source>
        <translation>将焦点移到最严重的问题</translation>
    </message>
    <message>
        <source>Name and save this tab&apos;s connection</source>
        <translation>命名并保存此标签页的连接</translation>
    </message>
    <message>
        <source>Start a temporary local server with demo locks, where you can safely try out features</source>
        <translation>启动临时本地服务器（含演示锁），以便安全地试用各项功能</translation>
    </message>
    <message>
        <source>Sample the keyspace to discover lock key patterns</source>
        <translation>对键空间抽样以查找锁的键模式</translation>
    </message>
    <message>
        <source>Show the supported lock libraries and your custom library definitions</source>
        <translation>显示支持的锁组件和您自定义的锁组件</translation>
    </message>
    <message>
        <source>Enable keyspace notifications on the server (asks for confirmation)</source>
        <translation>在服务器上启用键空间通知（需确认）</translation>
    </message>
    <message>
        <source>Reload the selected lock from the server</source>
        <translation>从服务器重新读取所选的锁</translation>
    </message>
    <message>
        <source>Show only this holder&apos;s locks in the table</source>
        <translation>表格中仅显示此持有者的锁</translation>
    </message>
    <message>
        <source>Copy the lock as JSON, in lockscope-cli format</source>
        <translation>以 lockscope-cli 的 JSON 格式复制此锁</translation>
    </message>
    <message>
        <source>Freeze the table while monitoring continues (you can also press Space in the table)</source>
        <translation>冻结表格，监视仍会继续（也可在表格中按空格键）</translation>
    </message>
    <message>
        <source>Test the safety and performance of a locking strategy</source>
        <translation>测试加锁策略的安全性和性能</translation>
    </message>
    <message>
        <source>Keep locks visible for one second after they are released or expire</source>
        <translation>锁释放或过期后继续显示一秒</translation>
    </message>
    <message>
        <source>Use the system&apos;s light or dark theme</source>
        <translation>跟随系统的浅色或深色主题</translation>
    </message>
    <message>
        <source>Show the locks as they were at an earlier time</source>
        <translation>查看过去某一时刻的锁</translation>
    </message>
    <message>
        <source>Show who held each lock, for how long, and how the lock was released or lost</source>
        <translation>显示每个锁的历次持有者、持有时长，以及锁是如何释放或丢失的</translation>
    </message>
    <message>
        <source>Show the actions performed on locks, with their reasons and outcomes</source>
        <translation>显示对锁执行的操作及其原因和结果</translation>
    </message>
    <message>
        <source>Save the problems, holders, timeline and audit log entries in one file</source>
        <translation>将问题、持有者、时间线和审计日志条目保存到一个文件</translation>
    </message>
    <message>
        <source>&amp;Incidents</source>
        <translation>事故(&amp;I)</translation>
    </message>
    <message>
        <source>Trac&amp;e this lock</source>
        <translation>追踪此锁(&amp;E)</translation>
    </message>
    <message>
        <source>Show what a trace found for the selected lock, or start a trace</source>
        <translation>显示所选锁的追踪结果，或开始追踪</translation>
    </message>
    <message>
        <source>Trace all locks for up to 70 seconds and list any problems found</source>
        <translation>追踪所有锁最多 70 秒，并列出发现的问题</translation>
    </message>
    <message>
        <source>Show what happened to the selected lock, with one lane for each client</source>
        <translation>显示所选锁的经过，每个客户端一条泳道</translation>
    </message>
    <message>
        <source>Search for a job, key or holder, or filter the table</source>
        <translation>搜索任务、键或持有者，或筛选表格</translation>
    </message>
    <message>
        <source>Show current problems, leads and past incidents, with their alerts and actions</source>
        <translation>显示当前问题、线索和过去的事故，及其告警和操作</translation>
    </message>
    <message>
        <source>Show the problems and locks</source>
        <translation>显示问题和锁</translation>
    </message>
    <message>
        <source>Find a command, saved connection or view</source>
        <translation>查找命令、已保存的连接或视图</translation>
    </message>
    <message>
        <source>G&amp;roup locks</source>
        <translation>锁分组(&amp;R)</translation>
    </message>
    <message>
        <source>Group the list by lock group or by holder</source>
        <translation>按锁组或持有者对列表分组</translation>
    </message>
</context>
<context>
    <name>lockscope::ActivityModel</name>
    <message>
        <source>Reported by a keyspace notification</source>
        <translation>来自键空间通知</translation>
    </message>
    <message>
        <source>Detected by reading the key</source>
        <translation>通过读取该键发现</translation>
    </message>
    <message>
        <source>Reported by client tracking, then confirmed by reading the key</source>
        <translation>由客户端跟踪报告，随后通过读取该键确认</translation>
    </message>
    <message>
        <source>Inferred from the server&apos;s state: the lock disappeared before its TTL expired</source>
        <translation>根据服务器状态推断：锁在 TTL 到期前消失</translation>
    </message>
    <message>
        <source>Force-released by %1</source>
        <translation>由 %1 强制释放</translation>
    </message>
    <message>
        <source>%1, previously %2</source>
        <translation>%1，之前为 %2</translation>
    </message>
    <message>
        <source>Detected by a scan; the change occurred before the time shown</source>
        <translation>由扫描发现；变更发生在所示时间之前</translation>
    </message>
    <message>
        <source>The lock was released or expired before its holder could be identified</source>
        <translation>尚未识别出持有者，锁就已被释放或过期</translation>
    </message>
    <message>
        <source>The server did not report whether the previous holder released the lock or let it expire</source>
        <translation>服务器未报告上一个持有者是释放了锁还是任其过期</translation>
    </message>
    <message>
        <source>Inferred: the lock disappeared before it was due to expire, so it was released or evicted</source>
        <translation>推断：锁在到期前消失，说明已被释放或淘汰</translation>
    </message>
    <message>
        <source>Inferred: Lockscope checked the lock after its expiry time and found that it was gone</source>
        <translation>推断：Lockscope 在锁到期后进行了检查，发现锁已不存在</translation>
    </message>
    <message>
        <source>events that occurred after %1 may be missing; all locks were rescanned</source>
        <translation>%1 之后的事件可能有遗漏；已重新扫描所有锁</translation>
    </message>
</context>
<context>
    <name>lockscope::Afterwards</name>
    <message>
        <source>the holder&apos;s `HandleLostToken` fires at the next renewal</source>
        <translation>持有者的 `HandleLostToken` 会在下次续期时触发</translation>
    </message>
    <message>
        <source>the holder is notified through HandleLostToken</source>
        <translation>持有者会通过 HandleLostToken 收到通知</translation>
    </message>
    <message>
        <source>the holder keeps running, and can recreate the key if it acquires the lock again</source>
        <translation>持有者继续运行，再次获取锁时可能重新创建该键</translation>
    </message>
    <message>
        <source>the holder keeps running, and cannot extend or release the lock</source>
        <translation>持有者继续运行，但无法为锁续期或释放锁</translation>
    </message>
    <message>
        <source>the holder is not notified and keeps running</source>
        <translation>持有者不会收到通知，并继续运行</translation>
    </message>
    <message>
        <source>the holder keeps running; its `release` then raises `NotAcquired`</source>
        <translation>持有者继续运行；之后调用 `release` 会抛出 `NotAcquired`</translation>
    </message>
    <message>
        <source>the holder keeps running; `Refresh` and `Release` then fail</source>
        <translation>持有者继续运行；之后 `Refresh` 和 `Release` 会失败</translation>
    </message>
    <message>
        <source>the holder keeps running; its `release()` fails and `tryRelease()` returns false</source>
        <translation>持有者继续运行；`release()` 会失败，`tryRelease()` 返回 false</translation>
    </message>
    <message>
        <source>the holder keeps running; its next `refresh()` throws `LockConflictedException`</source>
        <translation>持有者继续运行；其下一次 `refresh()` 抛出 `LockConflictedException`</translation>
    </message>
    <message>
        <source>the holder keeps computing the value; another process may compute it too</source>
        <translation>持有者继续计算该值；其他进程也可能同时计算</translation>
    </message>
    <message>
        <source>a slow holder may delete the next holder&apos;s lock when it finishes</source>
        <translation>执行较慢的持有者在结束时可能删除下一个持有者的锁</translation>
    </message>
    <message>
        <source>the holder keeps running; its renewal does not recreate the key</source>
        <translation>持有者继续运行；续期不会重新创建该键</translation>
    </message>
    <message>
        <source>the task is not affected; the lock only prevents duplicates from being queued</source>
        <translation>任务不受影响；该锁仅用于防止重复入队</translation>
    </message>
    <message>
        <source>the holder keeps running; its `release` then raises `LockNotOwnedError`</source>
        <translation>持有者继续运行；之后调用 `release` 会抛出 `LockNotOwnedError`</translation>
    </message>
    <message>
        <source>the holder keeps running; `extend` and `release` then fail to reach a quorum</source>
        <translation>持有者继续运行；之后调用 `extend` 和 `release` 会因达不到法定多数而失败</translation>
    </message>
    <message>
        <source>the holder keeps running; by default, extending the lock recreates a missing key</source>
        <translation>持有者继续运行；默认情况下，续期时若键不存在，会重新创建该键</translation>
    </message>
    <message>
        <source>the holder keeps running; another request may write to the same session</source>
        <translation>持有者继续运行；另一个请求可能写入同一会话</translation>
    </message>
    <message>
        <source>the holder keeps running; its `release` then fails</source>
        <translation>持有者继续运行；之后调用 `release` 会失败</translation>
    </message>
    <message>
        <source>the holder keeps running; its `unlock` then fails</source>
        <translation>持有者继续运行；之后调用 `unlock` 会失败</translation>
    </message>
    <message>
        <source>the job keeps running, and a duplicate may be queued</source>
        <translation>作业继续运行，且可能有重复的作业入队</translation>
    </message>
    <message>
        <source>the job keeps running, and another worker may also start it</source>
        <translation>作业继续运行，另一个工作进程也可能启动该作业</translation>
    </message>
    <message>
        <source>the holder keeps running; its next `refresh()` fails</source>
        <translation>持有者继续运行；下一次 `refresh()` 会失败</translation>
    </message>
    <message>
        <source>the request keeps running, and another request can rebuild the same cache entry</source>
        <translation>请求继续运行，另一个请求可以重建同一缓存项</translation>
    </message>
    <message>
        <source>the task keeps running, and another worker can start it or use its resources</source>
        <translation>任务继续运行，另一个工作进程可以启动该任务或使用其资源</translation>
    </message>
    <message>
        <source>the job keeps running, and the same query can be queued again</source>
        <translation>作业继续运行，同一查询可以再次入队</translation>
    </message>
    <message>
        <source>the task keeps running, and another server can run it at the same time</source>
        <translation>任务继续运行，另一台服务器可以同时运行它</translation>
    </message>
    <message>
        <source>the process keeps running and is not notified</source>
        <translation>进程继续运行，且不会收到通知</translation>
    </message>
    <message>
        <source>the refresh continues, and another process can refresh the same entry</source>
        <translation>刷新继续进行，另一个进程可以刷新同一条目</translation>
    </message>
    <message>
        <source>the fetch continues, but its result is not stored</source>
        <translation>数据拉取继续进行，但其结果不会保存</translation>
    </message>
    <message>
        <source>the holder keeps running; waiters detect the release within 3 s</source>
        <translation>持有者继续运行；等待者会在 3 秒内发现锁已释放</translation>
    </message>
    <message>
        <source>the job keeps running, and another job from the same queue can start</source>
        <translation>作业继续运行，同一队列中的另一个作业可以启动</translation>
    </message>
    <message>
        <source>the worker keeps running and reports an error when the job finishes; the stalled-job check requeues the job</source>
        <translation>工作进程继续运行，并在作业结束时报错；停滞作业检查会将该作业重新入队</translation>
    </message>
    <message>
        <source>Releasing the lock marks the job as stalled, and a job that stalls twice fails permanently (`maxStalledCount` is 1 by default). If the worker is dead, the lock expires when its TTL elapses</source>
        <translation>释放锁会使作业被标记为停滞，停滞两次的作业将永久失败（`maxStalledCount` 默认为 1）。如果工作进程已退出，锁会在 TTL 结束后自动过期</translation>
    </message>
    <message>
        <source>the holder keeps running and later logs a warning that it held the lock too long</source>
        <translation>持有者继续运行，之后会记录一条持锁过久的警告</translation>
    </message>
    <message>
        <source>the holder is notified through HandleLostToken. A crashed reader&apos;s ID stays in the set as long as other readers renew the lock</source>
        <translation>持有者会通过 HandleLostToken 收到通知。只要其他读锁持有者仍在续期，已崩溃的读锁持有者的 ID 就会留在集合中</translation>
    </message>
    <message>
        <source>the holder keeps running, and its `refresh` call fails. Before Laravel 13.24, a unique job deletes the key when it finishes, even if another client holds the lock</source>
        <translation>持有者继续运行，其 `refresh` 调用会失败。在 Laravel 13.24 之前，唯一作业结束时会删除该键，即使锁已由其他客户端持有</translation>
    </message>
    <message>
        <source>the holder keeps using the file. When it later unlocks the file, it may remove another holder&apos;s lock</source>
        <translation>持有者继续使用该文件。之后解锁文件时，可能移除其他持有者的锁</translation>
    </message>
    <message>
        <source>the holder keeps running and does not detect the release</source>
        <translation>持有者继续运行，不会发现锁已被释放</translation>
    </message>
    <message>
        <source>the holder does not detect the release; waiters rejoin the queue automatically</source>
        <translation>持有者不会发现锁已释放；等待者会自动重新排队</translation>
    </message>
    <message>
        <source>the holder keeps running, but its watchdog stops within 10 s and `unlock()` throws an exception. The lock is not recreated</source>
        <translation>持有者继续运行；其看门狗在 10 秒内停止，`unlock()` 抛出异常；锁不会重建</translation>
    </message>
    <message>
        <source>the holder keeps running; its `unlock()` call throws an exception</source>
        <translation>持有者继续运行；其 `unlock()` 调用会抛出异常</translation>
    </message>
    <message>
        <source>if the waiter is still running, it is notified and rejoins the queue; otherwise, the next waiter gets the lock</source>
        <translation>如果该等待者仍在运行，它会收到通知并重新排队；否则由下一个等待者获得锁</translation>
    </message>
    <message>
        <source>the holder keeps running; its `unlock()` call throws an exception. A crashed reader&apos;s field remains as long as other readers renew the lock</source>
        <translation>持有者继续运行；其 `unlock()` 调用会抛出异常。只要其他读锁持有者仍在续期，已崩溃的读锁持有者的字段就会保留</translation>
    </message>
    <message>
        <source>the holder keeps running; its attempts to extend or release the lock then fail to reach a quorum</source>
        <translation>持有者继续运行；之后续期或释放锁时，会因达不到法定多数而失败</translation>
    </message>
    <message>
        <source>the job keeps running. Every 600 s, the gem removes locks that have no matching job</source>
        <translation>作业继续运行。该 gem 每 600 秒清除一次没有对应作业的锁</translation>
    </message>
    <message>
        <source>the scheduler fails on its next tick, and another scheduler takes over within `max_interval`</source>
        <translation>调度器会在下一个周期失败，其他调度器会在 `max_interval` 内接管</translation>
    </message>
    <message>
        <source>the task keeps running, and a second instance may start. When the first instance finishes, it deletes the key even if another client holds the lock</source>
        <translation>任务继续运行，并可能启动第二个实例。即使锁已由其他客户端持有，第一个实例结束时仍会删除该键</translation>
    </message>
    <message>
        <source>the holder keeps running; its next renewal fails</source>
        <translation>持有者继续运行；其下次续期会失败</translation>
    </message>
    <message>
        <source>the holder keeps running; releasing the lock then throws `LockReleaseException`</source>
        <translation>持有者继续运行；之后释放锁时会抛出 `LockReleaseException`</translation>
    </message>
    <message>
        <source>the holder keeps running until `Unlock` or `Extend` fails. If `WithSetNXOnExtend` is set, `Extend` recreates the key</source>
        <translation>持有者继续运行，直到 `Unlock` 或 `Extend` 失败。如果设置了 `WithSetNXOnExtend`，`Extend` 会重建该键</translation>
    </message>
    <message>
        <source>the holder keeps running; releasing the lock then throws `LostLockException`</source>
        <translation>持有者继续运行；之后释放锁时会抛出 `LostLockException`</translation>
    </message>
    <message>
        <source>the job keeps running, and another job may start at the same time</source>
        <translation>作业继续运行，并可能同时启动另一个作业</translation>
    </message>
    <message>
        <source>the request keeps running; its attempt to release the lock then fails</source>
        <translation>请求继续运行；之后释放锁时会失败</translation>
    </message>
    <message>
        <source>the job keeps running, and an additional job can start</source>
        <translation>作业继续运行，并且可以再启动一个作业</translation>
    </message>
    <message>
        <source>the holder keeps running and reacquires the lock at its next renewal</source>
        <translation>持有者会继续运行，并在下次续期时重新获得锁</translation>
    </message>
    <message>
        <source>the holder keeps running; its next renewal or release then reports a failure</source>
        <translation>持有者继续运行；其下次续期或释放会返回失败</translation>
    </message>
    <message>
        <source>the holder keeps running, and another node can deliver the same message or run the same task</source>
        <translation>持有者会继续运行，其他节点可能投递同一封邮件或运行同一个任务</translation>
    </message>
    <message>
        <source>the task keeps running, and the same email can be sent twice</source>
        <translation>任务继续运行，同一封邮件可能被发送两次</translation>
    </message>
    <message>
        <source>the query keeps running, and an additional query can start</source>
        <translation>查询继续运行，并且可以再启动一个查询</translation>
    </message>
    <message>
        <source>the task keeps running. When it finishes, it deletes the key even if another client holds the lock</source>
        <translation>任务继续运行。任务结束时会删除该键，即使锁已由其他客户端持有</translation>
    </message>
    <message>
        <source>the fetch continues, and another request can fetch the same route</source>
        <translation>抓取继续进行，另一个请求可以抓取同一个路由</translation>
    </message>
    <message>
        <source>the holder keeps running and deletes the key when it finishes, even if another client holds the lock. It skips the deletion only if its own clock shows that the lock has expired</source>
        <translation>持有者继续运行，并在结束时删除该键，即使锁已由其他客户端持有。只有其本地时钟显示锁已过期时才不会删除</translation>
    </message>
    <message>
        <source>the holder detects the lost lock at its next renewal; the library&apos;s Redlock variants may reacquire the lock on nodes where it is missing</source>
        <translation>持有者会在下次续期时发现锁已丢失；该库的 Redlock 实现可能在缺少该锁的节点上重新加锁</translation>
    </message>
    <message>
        <source>the holder&apos;s context is canceled as soon as the holder loses a majority of its keys</source>
        <translation>持有者一旦失去过半数的键，其 context 会立即被取消</translation>
    </message>
    <message>
        <source>the holder continues to restore unacknowledged messages, and another worker may start restoring them too</source>
        <translation>持有者继续恢复未确认的消息，其他工作进程也可能开始恢复这些消息</translation>
    </message>
    <message>
        <source>the holder detects the lost lock at its next renewal and, by default, throws an exception</source>
        <translation>持有者会在下次续期时发现锁已丢失，默认会抛出异常</translation>
    </message>
    <message>
        <source>the lock may reappear within 6 s, because the holder recreates the key at its next renewal</source>
        <translation>锁可能在 6 秒内重新出现，因为持有者会在下次续期时重建该键</translation>
    </message>
    <message>
        <source>at the next renewal, the library notifies the application that the lock was lost</source>
        <translation>锁组件会在下次续期时通知应用锁已丢失</translation>
    </message>
    <message>
        <source>another pull request can run plan and apply on the project</source>
        <translation>另一个拉取请求可以对该项目执行 plan 和 apply</translation>
    </message>
    <message>
        <source>the task keeps running, and a second instance of it can start</source>
        <translation>任务继续运行，并可能启动第二个实例</translation>
    </message>
    <message>
        <source>training continues, and another host can train the same neural network</source>
        <translation>训练继续进行，另一台主机可以训练同一个神经网络</translation>
    </message>
    <message>
        <source>the request keeps running, then fails when it tries to release the lock</source>
        <translation>请求继续运行，之后会在释放锁时失败</translation>
    </message>
    <message>
        <source>In versions 1.9.4 to 1.12, a worker that loses its lock retries the renewal tens of thousands of times per second until it exits. Close the worker&apos;s connection, or let the lock expire</source>
        <translation>在 1.9.4 到 1.12 版本中，丢失锁的工作进程会每秒重试续期数万次，直到退出。请关闭该工作进程的连接，或等待锁过期</translation>
    </message>
    <message>
        <source>the CDS server keeps processing the workflow run, and another server can process it at the same time</source>
        <translation>CDS 服务器继续处理该工作流运行任务，其他服务器可能同时处理同一任务</translation>
    </message>
    <message>
        <source>if the holder later returns its permit, the semaphore will have one permit too many</source>
        <translation>如果持有者之后归还许可，信号量会多出一个许可</translation>
    </message>
    <message>
        <source>the holder keeps running. Its `unlock` call returns the token to the pool even if another client has since acquired that token. The pool then allows one more holder than its limit</source>
        <translation>持有者继续运行。即使令牌已被其他客户端获取，其 `unlock` 调用仍会将令牌归还到池中，导致多出一个持有者</translation>
    </message>
    <message>
        <source>the holder keeps running. When it tries to release the lock, the library reports that another client holds the lock</source>
        <translation>持有者继续运行；释放锁时会报告锁属于其他持有者</translation>
    </message>
    <message>
        <source>the request keeps running, but cannot save the session after another request locks it</source>
        <translation>请求继续运行，但在另一个请求锁定会话后将无法保存会话</translation>
    </message>
    <message>
        <source>the task keeps running. A task that needs exclusive access can start as soon as the lock has no holders</source>
        <translation>任务继续运行；所有持有者都退出后，需要独占访问的任务即可启动</translation>
    </message>
    <message>
        <source>the transaction stays open. If another transaction then changes the row, Seata cannot automatically roll back the original transaction</source>
        <translation>事务仍未结束；若另一事务随后修改该行，Seata 将无法自动回滚原事务</translation>
    </message>
    <message>
        <source>the task is no longer assigned to the user, and the scheduler can offer it to another user</source>
        <translation>该用户不再持有此任务，调度器可以将其分配给其他用户</translation>
    </message>
    <message>
        <source>with RedLock.net, the holder recreates the key at its next renewal (halfway through the TTL) unless another client has acquired the lock. pottery uses the same format but does not recreate the key</source>
        <translation>使用 RedLock.net 时，除非其他客户端已获取该锁，持有者会在下次续期（TTL 过半）时重新创建该键。pottery 的格式相同，但不会重新创建该键</translation>
    </message>
    <message>
        <source>the holder keeps running; with pottery, its `release` then raises `ReleaseUnlockedLock`. RedLock.net uses the same format and recreates the key at its next renewal</source>
        <translation>持有者继续运行；使用 pottery 时，其 `release` 随后会抛出 `ReleaseUnlockedLock`。RedLock.net 的格式相同，并会在下次续期时重新创建该键</translation>
    </message>
    <message>
        <source>the next client that lists Sidekiq&apos;s processes repeats the cleanup, which is harmless</source>
        <translation>下一个列出 Sidekiq 进程的客户端会再次执行清理，这没有危害</translation>
    </message>
    <message>
        <source>the holder keeps running, and its scheduled renewals stop without an error; `unlock()` throws `ConcurrentModificationException`</source>
        <translation>持有者继续运行，其定时续期会停止且不报错；`unlock()` 抛出 `ConcurrentModificationException`</translation>
    </message>
    <message>
        <source>the job keeps running. When it finishes, it deletes the key or shortens the TTL, even if another client holds the lock. A renewal by `KeepAliveLockProvider` overwrites that client&apos;s token. Enabling `safeUpdate` prevents both</source>
        <translation>作业继续运行。即使锁已由其他客户端持有，作业结束时仍会删除该键或缩短其 TTL。`KeepAliveLockProvider` 的续期会覆盖该客户端的令牌。启用 `safeUpdate` 可避免这两个问题</translation>
    </message>
    <message>
        <source>the holder keeps scheduling jobs, and recreates the key at its next heartbeat (every second by default) unless another scheduler has acquired the lock. Older versions do not recreate the key, but extend and delete the next holder&apos;s lock</source>
        <translation>持有者继续调度作业，并在下一次心跳（默认每秒一次）时重新创建该键，除非另一个调度器已获取该锁。旧版本不会重新创建该键，但会为下一个持有者的锁续期并将其删除</translation>
    </message>
</context>
<context>
    <name>lockscope::AlertBar</name>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln 条告警</numerusform>
        </translation>
    </message>
    <message>
        <source>Alerting is paused until the locks can be read</source>
        <translation>告警已暂停，能够读取锁后将恢复</translation>
    </message>
    <message>
        <source>Alerts are pending</source>
        <translation>有待触发的告警</translation>
    </message>
    <message>
        <source>All firing alerts are silenced</source>
        <translation>所有触发的告警均已静默</translation>
    </message>
    <message>
        <source>No alerts</source>
        <translation>没有告警</translation>
    </message>
    <message>
        <source>No alerts are firing</source>
        <translation>没有正在触发的告警</translation>
    </message>
    <message>
        <source>S&amp;ilences…</source>
        <translation>静默列表(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Rules…</source>
        <translation>规则(&amp;R)…</translation>
    </message>
    <message>
        <source>Desktop notifications are unavailable because this build has no D-Bus support.</source>
        <translation>此版本在构建时未包含 D-Bus 支持，因此桌面通知不可用。</translation>
    </message>
    <message>
        <source>The alert rules or silences have errors. The last valid rules and silences remain in effect.</source>
        <translation>告警规则或静默规则有误。将继续使用最近一次有效的配置。</translation>
    </message>
</context>
<context>
    <name>lockscope::AlertDetails</name>
    <message>
        <source>Silenced until %1 (reason: %2)</source>
        <translation>静默至 %1（原因：%2）</translation>
    </message>
    <message>
        <source>held %1</source>
        <translation>已持有 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln waiting</source>
        <translation>
            <numerusform>%Ln 个等待者</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>silenced</source>
        <translation>已静默</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>待定</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>info</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>&amp;Silence this…</source>
        <translation>静默此项(&amp;S)…</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Command to inspect</source>
        <translation>查看命令</translation>
    </message>
    <message>
        <source>Command to diagnose</source>
        <translation>诊断命令</translation>
    </message>
    <message>
        <source>Command to trace</source>
        <translation>追踪命令</translation>
    </message>
    <message>
        <source>Command to fix</source>
        <translation>修复命令</translation>
    </message>
</context>
<context>
    <name>lockscope::AlertRulesDialog</name>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Revert</source>
        <translation>还原(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Alert rules</source>
        <translation>告警规则</translation>
    </message>
    <message>
        <source>Your rules</source>
        <translation>您的规则</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>This file is not valid UTF-8 and cannot be edited here.</source>
        <translation>此文件不是有效的 UTF-8 文本，无法在此编辑。</translation>
    </message>
    <message>
        <source>Fix the errors to see the preview.</source>
        <translation>修复错误后即可查看预览。</translation>
    </message>
    <message>
        <source>The preview is unavailable because the locks cannot be read.</source>
        <translation>无法读取锁，因此预览不可用。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alerts would fire if these conditions persist:</source>
        <translation>
            <numerusform>如果这些条件持续，将触发 %Ln 个告警：</numerusform>
        </translation>
    </message>
    <message>
        <source>Saved. The rules are now active.</source>
        <translation>已保存，规则现已生效。</translation>
    </message>
    <message>
        <source>You have unsaved changes.</source>
        <translation>有未保存的更改。</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>File and hooks</source>
        <translation>文件和钩子</translation>
    </message>
    <message>
        <source>The default rules are in use. Saving creates the rules file.</source>
        <translation>正在使用默认规则。保存后将创建规则文件。</translation>
    </message>
    <message>
        <source>%1, held for %2</source>
        <translation>%1，已持有 %2</translation>
    </message>
    <message>
        <source>The rules file was changed by another program.</source>
        <translation>规则文件已被其他程序修改。</translation>
    </message>
    <message>
        <source>Saved, but the changes take effect only after you fix the errors below.</source>
        <translation>已保存，但需修正下方的错误后，更改才会生效。</translation>
    </message>
    <message>
        <source>Click Save to keep your changes, or close the dialog again to discard them.</source>
        <translation>点击“保存”保留更改，或再次关闭对话框放弃更改。</translation>
    </message>
    <message>
        <source>These rules apply to all deployments.</source>
        <translation>这些规则适用于所有部署。</translation>
    </message>
    <message>
        <source>No alerts would fire right now.</source>
        <translation>当前不会触发任何告警。</translation>
    </message>
    <message>
        <source>Click Revert to load the version on disk, or click Save again to overwrite it.</source>
        <translation>点击“还原”加载磁盘上的版本，或再次点击“保存”将其覆盖。</translation>
    </message>
</context>
<context>
    <name>lockscope::AlertWatch</name>
    <message>
        <source>the sandbox</source>
        <translation>沙箱</translation>
    </message>
</context>
<context>
    <name>lockscope::Alerts</name>
    <message>
        <source>the file is larger than 1 MiB</source>
        <translation>文件大于 1 MiB</translation>
    </message>
    <message>
        <source>the line is longer than 8192 bytes</source>
        <translation>此行超过 8192 字节</translation>
    </message>
    <message>
        <source>this hook has no &apos;command&apos;</source>
        <translation>此钩子缺少“command”</translation>
    </message>
    <message>
        <source>this rule has neither &apos;filter&apos; nor &apos;condition&apos;</source>
        <translation>此规则既没有“filter”也没有“condition”</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no value</source>
        <translation>“%1”没有值</translation>
    </message>
    <message>
        <source>%1 failed over to %2</source>
        <translation>%1 已故障转移到 %2</translation>
    </message>
    <message>
        <source>%1 cannot be started: %2</source>
        <translation>无法启动 %1：%2</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>崩溃了</translation>
    </message>
    <message>
        <source>Held for %1.</source>
        <translation>已持有 %1。</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 已消失</translation>
    </message>
    <message>
        <source>[%1] is already defined on line %2</source>
        <translation>[%1] 已在第 %2 行定义</translation>
    </message>
    <message>
        <source>expected KEY = VALUE, [SECTION] or a # comment</source>
        <translation>应为 KEY = VALUE、[SECTION] 或 # 注释</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is already set on line %2</source>
        <translation>“%1”已在第 %2 行设置</translation>
    </message>
    <message>
        <source>&apos;limit&apos; must be a duration from 1s to 1h</source>
        <translation>“limit”必须是 1s 到 1h 之间的时长</translation>
    </message>
    <message>
        <source>&apos;repeat&apos; must be 0 or at least 1s</source>
        <translation>&apos;repeat&apos; 必须为 0 或至少 1s</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is unknown; valid values: %2</source>
        <translation>无法识别“%1”；有效值：%2</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is unknown (did you mean &apos;%2&apos;?)</source>
        <translation>无法识别“%1”（是否想输入“%2”？）</translation>
    </message>
    <message>
        <source>&apos;%1&apos;: expected a duration such as 500ms, 30s, 5m, 2h or 1d</source>
        <translation>“%1”：应为 500ms、30s、5m、2h 或 1d 这样的时长</translation>
    </message>
    <message>
        <source>&apos;severity&apos; must be info, warning or critical</source>
        <translation>“severity”应为 info、warning 或 critical</translation>
    </message>
    <message>
        <source>Locks are visible again</source>
        <translation>锁已恢复可见</translation>
    </message>
    <message>
        <source>Some locks are not visible: %1</source>
        <translation>部分锁不可见：%1</translation>
    </message>
    <message>
        <source>Lock state is unknown: %1</source>
        <translation>锁状态未知：%1</translation>
    </message>
    <message>
        <source>the scan is not complete yet</source>
        <translation>扫描尚未完成</translation>
    </message>
    <message>
        <source>was lost in a restart, failover, flush or eviction</source>
        <translation>因重启、故障转移、清空或淘汰而丢失</translation>
    </message>
    <message>
        <source>is no longer being renewed</source>
        <translation>已停止续期</translation>
    </message>
    <message>
        <source>has no TTL and has been held for five minutes</source>
        <translation>没有 TTL，且已持有五分钟</translation>
    </message>
    <message>
        <source>%1 is evicting keys</source>
        <translation>%1 正在淘汰键</translation>
    </message>
    <message>
        <source>%1 was flushed</source>
        <translation>%1 已被清空</translation>
    </message>
    <message>
        <source>%1 was restarted or replaced</source>
        <translation>%1 已重启或被替换</translation>
    </message>
    <message>
        <source>no connection to %1: %2</source>
        <translation>无法连接到 %1：%2</translation>
    </message>
    <message>
        <source>no connection to %1</source>
        <translation>无法连接到 %1</translation>
    </message>
    <message>
        <source>no reply from %1</source>
        <translation>%1 没有响应</translation>
    </message>
    <message>
        <source>Lock state is unknown: alert evaluation has stopped</source>
        <translation>锁状态未知：告警评估已停止</translation>
    </message>
    <message>
        <source>Lock state is unknown: alerts have not been evaluated yet</source>
        <translation>锁状态未知：尚未评估告警</translation>
    </message>
    <message>
        <source>The alert state is out of date</source>
        <translation>告警状态已过时</translation>
    </message>
    <message>
        <source>The recorder cannot save the alert state. Check the free disk space and the recorder&apos;s log.</source>
        <translation>录制器无法保存告警状态。请检查磁盘剩余空间和录制器日志。</translation>
    </message>
    <message>
        <source>hook %1: the program %2 is not executable</source>
        <translation>钩子 %1：程序 %2 不可执行</translation>
    </message>
    <message>
        <source>hook %1: the program %2 was not found</source>
        <translation>钩子 %1：未找到程序 %2</translation>
    </message>
    <message>
        <source>not delivered: the queue is full</source>
        <translation>未送达：队列已满</translation>
    </message>
    <message>
        <source>did not finish within %1 and was killed</source>
        <translation>未在 %1内完成，已被终止</translation>
    </message>
    <message>
        <source>exited with status %1</source>
        <translation>已退出，退出码为 %1</translation>
    </message>
    <message>
        <source>%1; retrying in %2</source>
        <translation>%1；%2后重试</translation>
    </message>
    <message>
        <source>%1 matches the rule %2</source>
        <translation>%1 匹配规则 %2</translation>
    </message>
    <message>
        <source>%1 locks match the rule %2</source>
        <translation>%1 个锁匹配规则 %2</translation>
    </message>
    <message>
        <source>%1 has been held much longer than usual</source>
        <translation>%1 的持有时间远超平时</translation>
    </message>
    <message>
        <source>%1 locks have been held much longer than usual</source>
        <translation>%1 个锁的持有时间远超平时</translation>
    </message>
    <message>
        <source>%1 has no TTL, and its holder is gone</source>
        <translation>%1 没有 TTL，且持有者已不存在</translation>
    </message>
    <message>
        <source>%1 locks have no TTL, and their holders are gone</source>
        <translation>%1 个锁没有 TTL，且持有者已不存在</translation>
    </message>
    <message>
        <source>%1 is no longer being renewed</source>
        <translation>%1 已停止续期</translation>
    </message>
    <message>
        <source>%1 locks are no longer being renewed</source>
        <translation>%1 个锁已停止续期</translation>
    </message>
    <message>
        <source>waiters are piling up on %1</source>
        <translation>%1 的等待者不断积压</translation>
    </message>
    <message>
        <source>waiters are piling up on %1 locks</source>
        <translation>%1 个锁的等待者不断积压</translation>
    </message>
    <message>
        <source>the fencing token of %1 decreased</source>
        <translation>%1 的防护令牌出现回退</translation>
    </message>
    <message>
        <source>the fencing tokens of %1 locks decreased</source>
        <translation>%1 个锁的防护令牌出现回退</translation>
    </message>
    <message>
        <source>%1 disappeared without being released</source>
        <translation>%1 未经释放就消失了</translation>
    </message>
    <message>
        <source>%1 locks disappeared without being released</source>
        <translation>%1 个锁未经释放就消失了</translation>
    </message>
    <message>
        <source>too many locks: %1</source>
        <translation>锁过多：%1</translation>
    </message>
    <message>
        <source>too few locks: %1</source>
        <translation>锁过少：%1</translation>
    </message>
    <message>
        <source>%1 has no TTL and has been held for a long time</source>
        <translation>%1 没有 TTL，且已持有很长时间</translation>
    </message>
    <message>
        <source>%1 locks have no TTL and have been held for a long time</source>
        <translation>%1 个锁没有 TTL，且已持有很长时间</translation>
    </message>
    <message>
        <source>Waiters: %1.</source>
        <translation>等待者：%1。</translation>
    </message>
    <message>
        <source>repeatedly expires without being released</source>
        <translation>多次未经释放即过期</translation>
    </message>
    <message>
        <source>The recorder has stopped updating the alert state. Check whether the recorder process is suspended.</source>
        <translation>录制器已停止更新告警状态。请检查其进程是否被挂起。</translation>
    </message>
    <message>
        <source>%1 repeatedly expires without being released</source>
        <translation>%1 多次未经释放即过期</translation>
    </message>
    <message>
        <source>%1 locks repeatedly expire without being released</source>
        <translation>%1 个锁多次未经释放即过期</translation>
    </message>
    <message>
        <source>this line is outside any section; add a header such as [rule NAME] above it</source>
        <translation>此行不属于任何节；请在其上方添加 [rule NAME] 之类的节标题</translation>
    </message>
    <message>
        <source>earlier alerts could not be loaded because %1 is corrupt; the file was saved as %1.damaged</source>
        <translation>%1 已损坏，无法加载此前的告警；该文件已另存为 %1.damaged</translation>
    </message>
    <message>
        <source>%1 became the master after a failover</source>
        <translation>%1 在故障转移后成为主节点</translation>
    </message>
    <message>
        <source>some changes were missed; rescanning all locks</source>
        <translation>遗漏了部分变更，正在重新扫描所有锁</translation>
    </message>
    <message>
        <source>The silence does not match any lock that is currently held.</source>
        <translation>此静默规则不匹配当前被持有的任何锁。</translation>
    </message>
    <message>
        <source>has a growing number of waiters, and none of them has acquired the lock</source>
        <translation>的等待者不断增多，且都未能获取该锁</translation>
    </message>
    <message>
        <source>The holder received fencing token %1, but a higher token (%2) had already been issued. The protected resource may reject the new holder or accept writes from a previous holder.</source>
        <translation>持有者获得了防护令牌 %1，但此前已发放过更大的令牌 %2。受保护的资源可能拒绝新持有者，或接受先前持有者的写入。</translation>
    </message>
    <message>
        <source>The silence applies to all alerts from rule %1.</source>
        <translation>此静默规则适用于告警规则 %1 的所有告警。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; must be yes or no</source>
        <translation>“%1”必须为 yes 或 no</translation>
    </message>
    <message>
        <source>%1 is part of a deadlock</source>
        <translation>%1 处于死锁中</translation>
    </message>
    <message>
        <source>%1 locks are deadlocked</source>
        <translation>%1 个锁处于死锁中</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Holder: %1.</source>
        <translation>持有者：%1。</translation>
    </message>
    <message>
        <source>Other clients have been polling the key for at least %1.</source>
        <translation>其他客户端已持续轮询该键至少 %1。</translation>
    </message>
    <message>
        <source>The rule triggered a trace, but the trace did not complete: %1</source>
        <translation>该规则触发了追踪，但追踪未完成：%1</translation>
    </message>
    <message>
        <source>is being polled by other clients, and its holder has not changed</source>
        <translation>正被其他客户端轮询，且持有者一直未变</translation>
    </message>
    <message>
        <source>clients are probably waiting for %1, and its holder has not changed</source>
        <translation>很可能有客户端在等待 %1，且其持有者一直未变</translation>
    </message>
    <message>
        <source>multiple holders affected</source>
        <translation>多个持有者受到影响</translation>
    </message>
    <message>
        <source>a section header must be [rule NAME] or [hook NAME], where NAME consists of up to 40 letters, digits, hyphens, underscores or periods</source>
        <translation>节标题必须为 [rule NAME] 或 [hook NAME]，NAME 最多包含 40 个字母、数字、连字符、下划线或句点</translation>
    </message>
    <message>
        <source>some lock events were not evaluated because too many arrived at once</source>
        <translation>同时到达的锁事件过多，部分事件未被评估</translation>
    </message>
    <message>
        <source>has no TTL, and its holder has disconnected</source>
        <translation>没有 TTL，且持有者的连接已断开</translation>
    </message>
    <message>
        <source>has a lower fencing token than one issued earlier</source>
        <translation>的防护令牌小于此前发放的令牌</translation>
    </message>
    <message>
        <source>is part of a deadlock detected by a trace</source>
        <translation>处于死锁中（由追踪发现）</translation>
    </message>
    <message>
        <source>clients are waiting for %1, and its holder has not changed</source>
        <translation>有客户端在等待 %1，而其持有者一直未变</translation>
    </message>
    <message>
        <source>The holder no longer has the lock.</source>
        <translation>该持有者已不再持有此锁。</translation>
    </message>
    <message>
        <source>the Redis user lacks permission to read some keys that may be locks</source>
        <translation>当前 Redis 用户无权读取某些可能是锁的键</translation>
    </message>
    <message>
        <source>Alerting is paused for locks that cannot be read.</source>
        <translation>对于无法读取的锁，告警已暂停。</translation>
    </message>
    <message>
        <source>Alerts cannot fire for locks that Lockscope cannot read.</source>
        <translation>Lockscope 无法读取的锁不会触发告警。</translation>
    </message>
    <message>
        <source>has been held much longer than its TTL, or much longer than similar locks</source>
        <translation>的持有时间远超同类锁或其 TTL</translation>
    </message>
    <message>
        <source>Locks that currently match the silence (%1 in total): %2</source>
        <translation>当前匹配此静默规则的锁（共 %1 个）：%2</translation>
    </message>
    <message>
        <source>clients are probably waiting for %1 locks, and the holders have not changed</source>
        <translation>很可能有客户端在等待 %1 个锁，且这些锁的持有者一直未变</translation>
    </message>
    <message>
        <source>clients are waiting for %1 locks, and the holders have not changed</source>
        <translation>有客户端在等待 %1 个锁，而这些锁的持有者一直未变</translation>
    </message>
    <message numerus="yes">
        <source>%1; %n more locks are affected</source>
        <translation>
            <numerusform>%1；另有 %n 个锁受到影响</numerusform>
        </translation>
    </message>
    <message>
        <source>Without a trace, Lockscope cannot determine whether the holder is stuck or just busy. Run a trace before you release the lock.</source>
        <translation>未经追踪，Lockscope 无法判断持有者是卡住了还是正忙。释放锁之前请先运行追踪。</translation>
    </message>
    <message>
        <source>another program is already evaluating alerts for %1</source>
        <translation>另一个进程已在评估 %1 的告警</translation>
    </message>
    <message>
        <source>there are more than %1 rules</source>
        <translation>规则超过 %1 条</translation>
    </message>
    <message>
        <source>a condition must be a single word. Only the following conditions accept a number: renewals-missed, waiters, lease-expired, more-than and fewer-than</source>
        <translation>条件必须是一个单词；只有 renewals-missed、waiters、lease-expired、more-than 和 fewer-than 后面可以跟数字</translation>
    </message>
    <message>
        <source>Some possibly stuck locks (%1 in total) do not match any alert rule yet. To list them, run: %2</source>
        <translation>有 %1 个可能卡住的锁尚未匹配任何告警规则。如需列出这些锁，请运行：%2</translation>
    </message>
    <message>
        <source>Number of locks held for more than a minute: %1. Without a trace, Lockscope cannot tell whether a holder is stuck or just busy. To trace the oldest lock, run: %2</source>
        <translation>持有超过一分钟的锁：%1。未经追踪，Lockscope 无法判断持有者是卡住了还是正忙。要追踪持有最久的锁，请运行：%2</translation>
    </message>
    <message>
        <source>If the holder was still working, increase the TTL or renew the lock earlier. If the key is a rate limiter that is meant to expire, exclude it with a filter in this rule.</source>
        <translation>如果持有者当时仍在工作，请增大 TTL 或提前续期。如果该键是本应过期的限流键，请在此规则中用筛选条件将其排除。</translation>
    </message>
    <message>
        <source>blocks other clients or is abandoned, and no other rule reports it</source>
        <translation>阻塞了其他客户端或已被遗弃，且没有其他规则报告它</translation>
    </message>
    <message>
        <source>%1 appears to be stuck</source>
        <translation>%1 似乎已卡住</translation>
    </message>
    <message>
        <source>%1 locks appear to be stuck</source>
        <translation>%1 个锁似乎已卡住</translation>
    </message>
    <message>
        <source>This action was announced through Redis, which does not verify the sender&apos;s name.</source>
        <translation>此操作通过 Redis 通告，Redis 不会验证发送者的名称。</translation>
    </message>
    <message>
        <source>An operator has taken this lock over. Ask that operator before you change it.</source>
        <translation>一位运维人员已接管此锁。更改前请先询问该运维人员。</translation>
    </message>
    <message>
        <source>The leader&apos;s lock has expired, and no successor has acquired it.</source>
        <translation>领导者的锁已过期，尚无继任者获取该锁。</translation>
    </message>
    <message>
        <source>A successor has acquired the lock.</source>
        <translation>继任者已获取该锁。</translation>
    </message>
    <message>
        <source>The leader&apos;s lock expired 15 minutes ago; no successor seen. Check that a leader is running.</source>
        <translation>领导者的锁已于 15 分钟前过期；未发现继任者。请确认有领导者正在运行。</translation>
    </message>
    <message>
        <source>Use the release command only if the holder&apos;s work has stopped.</source>
        <translation>仅在持有者的任务已停止时才使用释放命令。</translation>
    </message>
    <message>
        <source>hook %1: the program %2 was not found in PATH, and the bundled hooks are not installed; give its full path</source>
        <translation>钩子 %1：在 PATH 中找不到程序 %2，且未安装自带的钩子；请给出完整路径</translation>
    </message>
    <message>
        <source>hook %1: the program %2 was not found in PATH or among the bundled hooks; give its full path</source>
        <translation>钩子 %1：在 PATH 和自带的钩子中都找不到程序 %2；请给出完整路径</translation>
    </message>
    <message>
        <source>this rule replaces the default rule &apos;%1&apos;; rename it to use both</source>
        <translation>此规则会取代默认规则“%1”；如需同时使用两者，请将其重命名</translation>
    </message>
    <message>
        <source>the condition &apos;failing&apos; is about the server, and accepts no filter</source>
        <translation>条件“failing”针对服务器，不接受筛选条件</translation>
    </message>
    <message>
        <source>cannot be acquired, because the server refuses writes</source>
        <translation>无法获取，因为服务器拒绝写入</translation>
    </message>
    <message>
        <source>has a critical problem that only a trace can detect</source>
        <translation>存在只有追踪才能发现的严重问题</translation>
    </message>
    <message>
        <source>a trace found a critical problem with %1</source>
        <translation>追踪发现 %1 存在严重问题</translation>
    </message>
    <message>
        <source>a trace found a critical problem with %1 locks</source>
        <translation>追踪发现 %1 个锁存在严重问题</translation>
    </message>
    <message>
        <source>the server refuses writes, so locks cannot be acquired or renewed</source>
        <translation>服务器拒绝写入，因此无法获取锁或为锁续期</translation>
    </message>
</context>
<context>
    <name>lockscope::Announcements</name>
    <message>
        <source>%1 took over %2</source>
        <translation>%1 接管了 %2</translation>
    </message>
    <message>
        <source>%1 handed back %2</source>
        <translation>%1 交还了 %2</translation>
    </message>
    <message>
        <source>%1 shortened the TTL of %2</source>
        <translation>%1 缩短了 %2 的 TTL</translation>
    </message>
    <message>
        <source>%1 added a TTL to %2</source>
        <translation>%1 为 %2 添加了 TTL</translation>
    </message>
    <message>
        <source>%1 restored %2</source>
        <translation>%1 恢复了 %2</translation>
    </message>
    <message>
        <source>%1 force-released %2</source>
        <translation>%1 强制释放了 %2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>%1 in database %2</source>
        <translation>数据库 %2 中的 %1</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot;</source>
        <translation>%1：“%2”</translation>
    </message>
    <message>
        <source>%1 (ticket %2)</source>
        <translation>%1（工单 %2）</translation>
    </message>
    <message>
        <source>announced: %1</source>
        <translation>通告：%1</translation>
    </message>
    <message>
        <source>ignored announcements (malformed, too large or too frequent): %1</source>
        <translation>已忽略的通告（格式错误、过大或过于频繁）：%1</translation>
    </message>
    <message>
        <source>the actions of other operators are not shown. To receive them, grant this user %1 and reconnect</source>
        <translation>不会显示其他运维人员的操作。如需接收，请为此用户授予 %1 并重新连接</translation>
    </message>
    <message>
        <source>the actions of other operators are not shown, because the server does not support SUBSCRIBE</source>
        <translation>服务器不支持 SUBSCRIBE，因此不会显示其他运维人员的操作</translation>
    </message>
    <message>
        <source>Announced at %1: %2</source>
        <translation>%1 的通告：%2</translation>
    </message>
    <message>
        <source>announced, but not observed: %1</source>
        <translation>已通告，但未观察到：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::ArmDialog</name>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message numerus="yes">
        <source>%Ln minutes</source>
        <translation>
            <numerusform>%Ln 分钟</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Reason (required):</source>
        <translation>原因（必填）(&amp;R)：</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>时长(&amp;F)：</translation>
    </message>
    <message>
        <source>En&amp;able writes</source>
        <translation>启用写入(&amp;A)</translation>
    </message>
    <message>
        <source>Enable writes</source>
        <translation>启用写入</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>时长</translation>
    </message>
    <message>
        <source>Allows this tab to modify locks on this server for the selected duration. Each action still requires confirmation. The reason is recorded in the audit log.</source>
        <translation>允许此标签页在所选时长内更改此服务器上的锁。每个操作仍需确认。原因会记录到审计日志中。</translation>
    </message>
    <message>
        <source>for example: INC-118, stuck deploy lock</source>
        <translation>例如：INC-118，部署锁卡住</translation>
    </message>
</context>
<context>
    <name>lockscope::ArmStrip</name>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>&amp;Disable writes</source>
        <translation>禁用写入(&amp;D)</translation>
    </message>
    <message>
        <source>Return to read-only mode now</source>
        <translation>立即恢复只读模式</translation>
    </message>
    <message>
        <source>Writes enabled: %1 left</source>
        <translation>已启用写入：剩余 %1</translation>
    </message>
    <message>
        <source>Read-only. You can enable writes for up to 10 minutes.</source>
        <translation>只读。您可以启用写入，最长 10 分钟。</translation>
    </message>
</context>
<context>
    <name>lockscope::AskStrip</name>
    <message>
        <source>&amp;Ask the holder first</source>
        <translation>先请求持有者释放(&amp;A)</translation>
    </message>
    <message>
        <source>Subscribers</source>
        <translation>订阅者</translation>
    </message>
    <message>
        <source>Sending the request…</source>
        <translation>正在发送请求…</translation>
    </message>
    <message>
        <source>The number of subscribers is unknown: %1</source>
        <translation>订阅者数量未知：%1</translation>
    </message>
    <message>
        <source>The server&apos;s reply was lost. The request may or may not have been delivered.</source>
        <translation>服务器的响应已丢失，无法确定请求是否送达。</translation>
    </message>
    <message>
        <source>The request was not sent: %1</source>
        <translation>请求未发送：%1</translation>
    </message>
    <message>
        <source>Request sent at %1. %2</source>
        <translation>已于 %1 发送请求。%2</translation>
    </message>
    <message>
        <source>Publishes a request to release the lock. If the holder subscribes to these requests, it can release the lock itself.</source>
        <translation>发布一条请求释放锁的消息。如果持有者订阅了此类消息，即可自行释放锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::Assessment</name>
    <message>
        <source>The holder is gone: its pod no longer exists.</source>
        <translation>持有者已不存在：找不到其 Pod。</translation>
    </message>
    <message>
        <source>The holder is gone: its connection closed, and the lock has not been renewed for %1.</source>
        <translation>持有者已不存在：其连接已关闭，且锁已有 %1未续期。</translation>
    </message>
    <message>
        <source>the holder is gone</source>
        <translation>持有者已不存在</translation>
    </message>
    <message>
        <source>renewals stopped at least %1 ago</source>
        <translation>续期已停止至少 %1</translation>
    </message>
    <message>
        <source>held much longer than similar locks, no renewal for at least %1</source>
        <translation>持有时间远超同类锁，且已至少 %1未续期</translation>
    </message>
    <message>
        <source>Deadlock</source>
        <translation>死锁</translation>
    </message>
    <message>
        <source>Blocking</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>Lease too short</source>
        <translation>租约太短</translation>
    </message>
    <message>
        <source>Abandoned</source>
        <translation>已遗弃</translation>
    </message>
    <message>
        <source>Misuse</source>
        <translation>误用</translation>
    </message>
    <message>
        <source>less than 1 s</source>
        <translation>不到 1 秒</translation>
    </message>
    <message>
        <source>probably %1</source>
        <translation>可能是 %1</translation>
    </message>
    <message>
        <source>The holder is alive: it renewed the lock %1 ago.</source>
        <translation>持有者仍存活：%1前刚续期过该锁。</translation>
    </message>
    <message>
        <source>The holder is alive: it checked its lock %1 ago.</source>
        <translation>持有者仍存活：%1前检查过该锁。</translation>
    </message>
    <message>
        <source>The holder is silent: it renewed the lock every %1, but stopped %2 ago.</source>
        <translation>持有者无活动：原本每 %1续期一次，但已于 %2前停止。</translation>
    </message>
    <message>
        <source>The holder is silent: no renewal for at least %1. It may still be working.</source>
        <translation>持有者无活动：已至少 %1未续期，但可能仍在工作。</translation>
    </message>
    <message>
        <source>No waiters detected.</source>
        <translation>未检测到等待者。</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>%1 waiting: %2</source>
        <translation>%1 个在等待：%2</translation>
    </message>
    <message>
        <source>the lock expires while its holder is still working</source>
        <translation>持有者仍在工作时锁就已过期</translation>
    </message>
    <message>
        <source>The last trace of this lock ended %1 ago.</source>
        <translation>该锁的上一次追踪在 %1前结束。</translation>
    </message>
    <message>
        <source>Only the first %1 possibly stuck locks were assessed</source>
        <translation>仅评估了前 %1 个可能卡住的锁</translation>
    </message>
    <message>
        <source>Run diagnose again for the remaining locks.</source>
        <translation>再次运行 diagnose 以处理其余的锁。</translation>
    </message>
    <message>
        <source>No action is needed if the waiters are standby processes.</source>
        <translation>如果等待者是备用进程，则无需处理。</translation>
    </message>
    <message>
        <source>Trace the lock to identify its holder and waiters.</source>
        <translation>追踪该锁以确定其持有者和等待者。</translation>
    </message>
    <message>
        <source>Check whether the holder is still running. If it is not, release the lock.</source>
        <translation>请检查持有者是否仍在运行。如果已不再运行，请释放该锁。</translation>
    </message>
    <message numerus="yes">
        <source>%n locks like %1</source>
        <translation>
            <numerusform>%n 个形如 %1 的锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n locks, including %1</source>
        <translation>
            <numerusform>%n 个锁，包括 %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2 wait for each other</source>
        <translation>%1 与 %2 互相等待</translation>
    </message>
    <message>
        <source>Not identified. %1</source>
        <translation>身份未确定。%1</translation>
    </message>
    <message>
        <source>%1. %2</source>
        <translation>%1。%2</translation>
    </message>
    <message numerus="yes">
        <source>%n problems found.</source>
        <translation>
            <numerusform>发现 %n 个问题。</numerusform>
        </translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>未发现问题。</translation>
    </message>
    <message>
        <source>No problems found so far, but the result is incomplete.</source>
        <translation>目前未发现问题，但结果不完整。</translation>
    </message>
    <message>
        <source>To prevent deadlocks, always acquire locks in the same order.</source>
        <translation>为避免死锁，请始终按相同的顺序获取锁。</translation>
    </message>
    <message numerus="yes">
        <source>Confirm that the holder&apos;s work has stopped, and then release the locks.</source>
        <translation>
            <numerusform>请确认持有者的工作已停止，然后释放锁。</numerusform>
        </translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>任务</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Not seen: %1</source>
        <translation>未观察到：%1</translation>
    </message>
    <message>
        <source>Locks held: %1.</source>
        <translation>被持有的锁：%1 个。</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>摘要</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Lockscope diagnosis</source>
        <translation>Lockscope 诊断</translation>
    </message>
    <message numerus="yes">
        <source>%n more problems are not shown. Use --verbose to show all.</source>
        <translation>
            <numerusform>另有 %n 个问题未显示。使用 --verbose 可显示全部。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n blocked</source>
        <comment>clients</comment>
        <translation>
            <numerusform>%n 个被阻塞</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>locks and their problem</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Unknown: this lock&apos;s state could not be confirmed with the server.</source>
        <translation>未知：无法向服务器确认此锁的状态。</translation>
    </message>
    <message>
        <source>Clients are probably waiting: they keep accessing the key, but the lock has not changed.</source>
        <translation>很可能有客户端在等待：它们持续访问该键，但锁没有变化。</translation>
    </message>
    <message>
        <source>Failed attempts to acquire the lock appear to extend its TTL, so the lock will not expire.</source>
        <translation>获取锁失败的尝试似乎也会延长其 TTL，因此该锁不会过期。</translation>
    </message>
    <message>
        <source>The waiters only read the key. None of them tried to acquire the lock.</source>
        <translation>等待者只是读取该键，均未尝试获取锁。</translation>
    </message>
    <message>
        <source>The holder&apos;s connection has closed, but the holder may be using a different connection.</source>
        <translation>持有者的连接已关闭，但持有者可能在使用其他连接。</translation>
    </message>
    <message>
        <source>MONITOR was not used, so deadlocks cannot be detected and some waiters and holders may be missed</source>
        <translation>未使用 MONITOR，因此无法检测死锁，且可能遗漏部分等待者和持有者</translation>
    </message>
    <message>
        <source>To break the cycle, restart one of these clients or release one of the locks.</source>
        <translation>请重启其中一个客户端或释放其中一个锁，以解除循环等待。</translation>
    </message>
    <message>
        <source>Then release batch %1 of %2.</source>
        <translation>然后释放第 %1 批（共 %2 批）。</translation>
    </message>
    <message>
        <source>%1 waiting (last seen %2 ago): %3</source>
        <translation>%1 个等待者（最后一次观察到是在 %2前）：%3</translation>
    </message>
    <message>
        <source>the holders are waiting for each other</source>
        <translation>持有者互相等待</translation>
    </message>
    <message>
        <source>This command releases only the first batch of locks. Use --verbose to show all batches.</source>
        <translation>此命令仅释放第一批锁。使用 --verbose 可显示所有批次。</translation>
    </message>
    <message>
        <source>The holder is gone: its connection (%1) was last seen %2 ago.</source>
        <translation>持有者已不存在：最后一次发现其连接 %1 是在 %2前。</translation>
    </message>
    <message>
        <source>The holder&apos;s status is unknown: it was last active %1 ago.</source>
        <translation>持有者状态未知：其最后一次活动在 %1前。</translation>
    </message>
    <message>
        <source>The holder (client %1) is probably still connected. No renewal was observed.</source>
        <translation>持有者（客户端 %1）很可能仍处于连接状态。未观察到续期。</translation>
    </message>
    <message>
        <source>The holder&apos;s status is unknown: no renewal was observed.</source>
        <translation>持有者状态未知：未观察到续期。</translation>
    </message>
    <message>
        <source>held for at least %1 with no TTL and no activity</source>
        <translation>无 TTL，已持有至少 %1且无活动</translation>
    </message>
    <message>
        <source>One process, identified only by its tokens. %1</source>
        <translation>由同一个进程持有，该进程仅能通过令牌识别。%1</translation>
    </message>
    <message>
        <source>One process (%1). %2</source>
        <translation>由同一个进程持有：%1。%2</translation>
    </message>
    <message>
        <source>Token %1 belongs to an unknown client. %2</source>
        <translation>由未知客户端持有，令牌为 %1。%2</translation>
    </message>
    <message numerus="yes">
        <source>%n locks held by one process: %1</source>
        <translation>
            <numerusform>同一进程持有的 %n 个锁：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is alive, no handover for %2</source>
        <translation>%1 仍存活，持有者已 %2未变</translation>
    </message>
    <message>
        <source>%1 is silent, no handover for %2</source>
        <translation>%1 无活动，持有者已 %2未变</translation>
    </message>
    <message>
        <source>%1 holds the lock, no handover for %2</source>
        <translation>%1 持有该锁，持有者已 %2未变</translation>
    </message>
    <message>
        <source>The observation was too short to tell whether a lock is stuck. Clients waited for that lock, and it was not released</source>
        <translation>有客户端在等待一个始终未释放的锁，但观察时间太短，无法判断该锁是否卡住</translation>
    </message>
    <message>
        <source>Locks held: %1. The observation lasted %2 and included a MONITOR trace.</source>
        <translation>被持有的锁：%1 个。观察时长：%2（含 MONITOR 追踪）。</translation>
    </message>
    <message>
        <source>Locks held: %1. The observation lasted %2 and did not use MONITOR.</source>
        <translation>被持有的锁：%1 个。观察时长：%2（未使用 MONITOR）。</translation>
    </message>
    <message>
        <source>The command omits the password, so add a password option such as --askpass.</source>
        <translation>该命令不含密码，请添加 --askpass 等密码选项。</translation>
    </message>
    <message>
        <source>The saved connection is read-only, so clear that setting first.</source>
        <translation>已保存的连接是只读的，请先取消该设置。</translation>
    </message>
    <message>
        <source>The next holder may write the same token, and the command cannot distinguish its lock from this one. Check the holder right before you run the command, and run it only once.</source>
        <translation>下一个持有者可能写入相同的令牌，该命令无法区分它的锁与当前的锁。请在运行命令前再次确认持有者，并且只运行一次。</translation>
    </message>
    <message>
        <source>The holder&apos;s status is unknown: the lock was renewed within the last %1.</source>
        <translation>持有者状态未知：该锁在最近 %1内被续期过。</translation>
    </message>
    <message>
        <source>clients are probably waiting</source>
        <translation>可能有客户端在等待</translation>
    </message>
    <message numerus="yes">
        <source>at least %n attempts refused</source>
        <translation>
            <numerusform>至少 %n 次获取被拒绝</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clients waiting</source>
        <translation>
            <numerusform>%n 个客户端在等待</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>at least %n clients waiting</source>
        <translation>
            <numerusform>至少 %n 个客户端在等待</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>two facts</comment>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>holds repeatedly expire instead of being released</source>
        <translation>锁反复过期，而不是被释放</translation>
    </message>
    <message>
        <source>the server dropped the lock while it was held</source>
        <translation>服务器在锁被持有期间将其丢弃</translation>
    </message>
    <message>
        <source>the hold ended while its holder still relied on it</source>
        <translation>持有者仍依赖该锁时，持有已结束</translation>
    </message>
    <message>
        <source>%1, same holder for at least %2</source>
        <translation>%1，持有者至少 %2未变</translation>
    </message>
    <message>
        <source>the server refuses writes, so no lock can be acquired</source>
        <translation>服务器拒绝写入，因此无法获取任何锁</translation>
    </message>
    <message>
        <source>commands keep failing</source>
        <translation>命令持续失败</translation>
    </message>
    <message>
        <source>the lock changes hands, but clients wait long</source>
        <translation>锁在正常交接，但客户端等待时间很长</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>锁丢失</translation>
    </message>
    <message>
        <source>Contended</source>
        <translation>竞争激烈</translation>
    </message>
    <message>
        <source>Failing</source>
        <translation>命令失败</translation>
    </message>
    <message>
        <source>%1 (presumed from an earlier observation)</source>
        <translation>%1（根据先前的观察推定）</translation>
    </message>
    <message>
        <source>%1 (observed %2 earlier)</source>
        <translation>%1（%2前观察到）</translation>
    </message>
    <message>
        <source>Some of this evidence is from an earlier observation. The lock has the same token as then, but it may have been released and acquired again.</source>
        <translation>部分证据来自先前的观察。该锁的令牌与当时相同，但它可能已被释放并重新获取。</translation>
    </message>
    <message>
        <source>The lock was %1. Another client may acquire it while the original holder is still working.</source>
        <translation>此锁%1。其他客户端可能在原持有者仍在工作时获取该锁。</translation>
    </message>
    <message>
        <source>Similar locks were released before their TTL elapsed.</source>
        <translation>同类的锁曾在过期前被释放。</translation>
    </message>
    <message>
        <source>The key looks like a %1 lock, so its holder is expected to release it explicitly.</source>
        <translation>该键疑似 %1 锁，应由持有者主动释放。</translation>
    </message>
    <message>
        <source>The holder then acquired the lock again with the same token.</source>
        <translation>随后持有者使用同一令牌再次获取了锁。</translation>
    </message>
    <message>
        <source>Another client acquired the lock immediately.</source>
        <translation>另一个客户端立即获取了该锁。</translation>
    </message>
    <message>
        <source>The lock expired before it was released (TTL: %1; occurrences: %2). %3</source>
        <translation>锁在释放前已过期（TTL：%1；次数：%2）。%3</translation>
    </message>
    <message>
        <source>%1 holds %2 and waits for %3.</source>
        <translation>%1 持有 %2，并在等待 %3。</translation>
    </message>
    <message>
        <source>%1 (occurrences: %2).</source>
        <translation>%1（次数：%2）。</translation>
    </message>
    <message>
        <source>The clients include %1.</source>
        <translation>相关客户端包括 %1。</translation>
    </message>
    <message>
        <source>An earlier trace observed this %1 ago.</source>
        <translation>先前的一次追踪在 %1前观察到此情况。</translation>
    </message>
    <message>
        <source>An operator has taken this lock over with Lockscope.</source>
        <translation>一名运维人员已通过 Lockscope 接管此锁。</translation>
    </message>
    <message>
        <source>If the holder requested the same TTL as the other clients (%1), the lock was last acquired or renewed about %2 ago. This is an estimate.</source>
        <translation>如果持有者请求的 TTL 与其他客户端相同（%1），则该锁最近一次获取或续期大约在 %2前。这是估计值。</translation>
    </message>
    <message>
        <source>No action is needed if one skipped attempt is expected during this work.</source>
        <translation>如果这项工作期间跳过一次获取属于预期行为，则无需处理。</translation>
    </message>
    <message>
        <source>Clients are writing to a replica. Point them to the master.</source>
        <translation>客户端正在向副本写入。请让它们连接主节点。</translation>
    </message>
    <message>
        <source>Check the server&apos;s memory, persistence and replication.</source>
        <translation>请检查服务器的内存、持久化和复制状态。</translation>
    </message>
    <message>
        <source>Check whether the work ran twice, and why the server dropped the keys.</source>
        <translation>请检查工作是否被执行了两次，以及服务器丢弃这些键的原因。</translation>
    </message>
    <message>
        <source>This is normal if the key is a rate limiter.</source>
        <translation>如果该键用于限流，则属正常现象。</translation>
    </message>
    <message>
        <source>The hold has ended, so there is nothing to release. Check whether its holder was still working.</source>
        <translation>此次持有已结束，无需释放。请检查其持有者当时是否仍在工作。</translation>
    </message>
    <message>
        <source>The hold has ended, so there is nothing to release.</source>
        <translation>此次持有已结束，无需释放。</translation>
    </message>
    <message>
        <source>Only the first %1 holds that ended with a problem were kept</source>
        <translation>仅保留了前 %1 次结束时存在问题的持有</translation>
    </message>
    <message>
        <source>commands keep failing with %1</source>
        <translation>命令持续因 %1 失败</translation>
    </message>
    <message>
        <source>%1; ended when the lock expired</source>
        <translation>%1；已随锁过期而结束</translation>
    </message>
    <message>
        <source>%1; ended by a force-release</source>
        <translation>%1；已通过强制释放结束</translation>
    </message>
    <message>
        <source>%1; has ended</source>
        <translation>%1；已结束</translation>
    </message>
    <message>
        <source>%1; ended when the lock was released</source>
        <translation>%1；已随锁释放而结束</translation>
    </message>
    <message>
        <source>The server has sent %1 %2 errors during the observation. It does not report which commands or clients received them.</source>
        <translation>观察期间服务器返回了 %1 个 %2 错误。服务器不会报告是哪些命令或客户端收到了这些错误。</translation>
    </message>
    <message>
        <source>Waiting clients: %1. Acquisitions during the trace: %2. Longest wait: at least %3.</source>
        <translation>等待中的客户端：%1。追踪期间的获取次数：%2。最长等待：至少 %3。</translation>
    </message>
    <message>
        <source>This may be a deadlock, or the work of unrelated threads. %1</source>
        <translation>这可能是死锁，也可能是互不相关的线程各自的工作。%1</translation>
    </message>
    <message>
        <source>at least %1</source>
        <comment>a number of locks</comment>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>(other)</source>
        <translation>（其他）</translation>
    </message>
    <message>
        <source>%1 (db %2)</source>
        <translation>%1（数据库 %2）</translation>
    </message>
    <message>
        <source>GROUP</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>ROLE</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>HELD</source>
        <translation>持有中</translation>
    </message>
    <message>
        <source>ACQUIRED</source>
        <translation>获取次数</translation>
    </message>
    <message>
        <source>USUAL</source>
        <translation>通常时长</translation>
    </message>
    <message>
        <source>LONGEST</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>REFUSED</source>
        <translation>被拒次数</translation>
    </message>
    <message>
        <source>WAITED</source>
        <translation>等待时长</translation>
    </message>
    <message numerus="yes">
        <source>%n more groups are not shown.</source>
        <translation>
            <numerusform>另有 %n 个分组未显示。</numerusform>
        </translation>
    </message>
    <message>
        <source>Groups beyond the first %1 are counted together as other.</source>
        <translation>前 %1 个之外的分组合并计入“其他”。</translation>
    </message>
    <message>
        <source>No client is waiting now. Refused attempts: at least %1.</source>
        <translation>当前没有客户端在等待。被拒绝的获取次数：至少 %1。</translation>
    </message>
    <message>
        <source>Without a TTL, the problem will not clear by itself.</source>
        <translation>没有 TTL，此问题不会自行消除。</translation>
    </message>
    <message>
        <source>Without a renewal, the TTL clears the problem in %1.</source>
        <translation>如果不再续期，此问题将在 %1后随 TTL 到期而消除。</translation>
    </message>
    <message>
        <source>Latest holds:</source>
        <translation>最近的持有：</translation>
    </message>
    <message>
        <source>Expiry</source>
        <translation>过期</translation>
    </message>
    <message>
        <source>Recorded incident. %1</source>
        <translation>已记录的故障。%1</translation>
    </message>
    <message>
        <source>The holder is alive: it renewed or reacquired the lock within the last %1.</source>
        <translation>持有者存活：它在最近 %1内续期或重新获取过该锁。</translation>
    </message>
    <message>
        <source>%1 (the age is unproven)</source>
        <translation>%1（持有时长未经证实）</translation>
    </message>
    <message>
        <source>The age is unproven: %1.</source>
        <translation>持有时长未经证实：%1。</translation>
    </message>
    <message>
        <source>If the application reuses its token, the command cannot distinguish the next hold from this one, so run it only once and without delay.</source>
        <translation>如果应用会重复使用令牌，该命令无法区分下一次持有与本次持有，因此请立即执行，且只执行一次。</translation>
    </message>
    <message>
        <source>The job that holds the lock is not queued, scheduled, retrying or running.</source>
        <translation>持有该锁的作业既不在队列、计划或重试中，也没有在运行。</translation>
    </message>
    <message>
        <source>The holder and its waiters all connect from %1. If that is a proxy or sidecar, it hides the holder&apos;s host, and waiters that reconnect may be counted as one.</source>
        <translation>持有者及其等待者都从 %1 连接。如果这是代理或边车，它会隐藏持有者的主机，重新连接的多个等待者也可能被计为一个。</translation>
    </message>
    <message>
        <source>%1. %2 (reported by the recorder)</source>
        <translation>%1. %2（由录制器报告）</translation>
    </message>
    <message>
        <source>the scheduled job may have run more than once</source>
        <translation>定时作业可能运行了不止一次</translation>
    </message>
    <message>
        <source>the holder is waiting for its own lock</source>
        <translation>持有者正在等待自己的锁</translation>
    </message>
    <message>
        <source>The value looks like application data, which a release would delete. If clients lock the key that stores their data, give the lock a key of its own.</source>
        <translation>该值看起来是应用数据，释放会将其删除。如果客户端锁定的是存放数据的键，请为锁使用单独的键。</translation>
    </message>
    <message>
        <source>A crashed holder never returns its permit. Count the running holders, and add the missing permits with the library. Deleting the key frees none.</source>
        <translation>崩溃的持有者不会归还许可。请清点正在运行的持有者，并通过锁组件补回缺少的许可。删除该键不会释放任何许可。</translation>
    </message>
    <message>
        <source>Run ACL LOG to see what is denied. A release may need other keys and channels than the lock.</source>
        <translation>运行 ACL LOG 查看被拒绝的操作。释放可能需要锁以外的键和频道。</translation>
    </message>
    <message>
        <source>If a client locks several keys in one command, give those keys the same hash tag.</source>
        <translation>如果客户端在一条命令中锁定多个键，请为这些键使用相同的哈希标签。</translation>
    </message>
    <message>
        <source>these locks are never released, and commands keep failing with %1</source>
        <translation>这些锁从未被释放，且命令持续因 %1 失败</translation>
    </message>
    <message>
        <source>Within %1, %2 hosts acquired and released the lock one after another, without waiting.</source>
        <translation>在 %1内，%2 台主机先后获取并释放了该锁，且均未等待。</translation>
    </message>
    <message>
        <source>The key counts the free permits of a semaphore, and names no holders.</source>
        <translation>该键记录信号量的空闲许可数，不包含持有者信息。</translation>
    </message>
    <message>
        <source>The TTL exceeds 99 years, so the problem will not clear by itself. Check its unit.</source>
        <translation>TTL 超过 99 年，因此问题不会自行消失。请检查其单位。</translation>
    </message>
    <message>
        <source>%1 (worth checking)</source>
        <translation>%1（值得检查）</translation>
    </message>
    <message>
        <source>the leader stopped renewing, and its lock expired</source>
        <translation>领导者停止续期，其锁已过期</translation>
    </message>
    <message>
        <source>clients wait, and every hold ends by expiry</source>
        <translation>客户端在等待，而每次持有都以过期结束</translation>
    </message>
    <message>
        <source>clients wait although the lock is free</source>
        <translation>锁已空闲，但客户端仍在等待</translation>
    </message>
    <message>
        <source>the lock is nearly always held, and most attempts are refused</source>
        <translation>锁几乎一直被持有，大多数尝试被拒绝</translation>
    </message>
    <message>
        <source>Check why the leader stopped, and that it or a standby is running.</source>
        <translation>请检查领导者为何停止，并确认它或某个备用进程正在运行。</translation>
    </message>
    <message>
        <source>Check that holders release the lock, and that it is not given to clients that have stopped waiting. Raise the TTL only if holders are still working when it expires.</source>
        <translation>请检查持有者是否释放锁，以及锁是否被交给了已停止等待的客户端。仅当锁过期时持有者仍在工作，才应增大 TTL。</translation>
    </message>
    <message>
        <source>The lock was acquired again after %1.</source>
        <translation>该锁在 %1后被再次获取。</translation>
    </message>
    <message>
        <source>No client has acquired the lock for %1.</source>
        <translation>已有 %1没有客户端获取该锁。</translation>
    </message>
    <message>
        <source>During the trace, %1 holds expired and none was released. Longest wait: at least %2.</source>
        <translation>追踪期间有 %1 次持有过期，没有一次被释放。最长等待：至少 %2。</translation>
    </message>
    <message>
        <source>The lock has been free for at least %1, but its channel or queue still has waiters.</source>
        <translation>锁已空闲至少 %1，但其频道或队列中仍有等待者。</translation>
    </message>
    <message>
        <source>The lock was held for at least %1% of the trace. Acquisitions: %2. Refused attempts: %3.</source>
        <translation>锁在追踪期间至少有 %1% 的时间被持有。获取次数：%2。被拒绝的尝试：%3。</translation>
    </message>
    <message>
        <source>The lock has no TTL, but its value contains a deadline in %1. A waiter may take the lock over then.</source>
        <translation>该锁没有 TTL，但其值包含一个 %1后的截止时间。届时等待者可能接管该锁。</translation>
    </message>
    <message>
        <source>An operator has taken this lock over. Ask that operator before you change it. If a recorder was running, history --actions names the operator.</source>
        <translation>一位运维人员已接管此锁。更改前请先询问该运维人员。如果当时有录制器在运行，history --actions 会显示接管者。</translation>
    </message>
    <message>
        <source>Latest actions:</source>
        <translation>最近的操作：</translation>
    </message>
    <message>
        <source>Check that the job is still queued, scheduled or running. The lock of a deleted job refuses new jobs until it is removed or expires.</source>
        <translation>请检查该作业是否仍在排队、已计划或正在运行。已删除作业的锁会拒绝新作业，直到该锁被移除或过期。</translation>
    </message>
    <message>
        <source>the key keeps clients out, and may be a stuck lock</source>
        <translation>该键一直阻挡客户端，可能是卡住的锁</translation>
    </message>
    <message>
        <source>No job remains that would release the lock.</source>
        <translation>已没有会释放该锁的作业。</translation>
    </message>
    <message>
        <source>%1 refused, and not known to wait: %2</source>
        <translation>%1 个被拒绝，不确定是否在等待：%2</translation>
    </message>
    <message>
        <source>Clients keep trying, but the key has not changed for at least %1.</source>
        <translation>客户端一直在尝试，但该键已至少 %1没有变化。</translation>
    </message>
    <message>
        <source>Clients keep trying, but the key has not changed for at least %1, and has no TTL.</source>
        <translation>客户端一直在尝试，但该键已至少 %1没有变化，且没有 TTL。</translation>
    </message>
    <message>
        <source>Longest wait: at least %1.</source>
        <translation>最长等待：至少 %1。</translation>
    </message>
    <message>
        <source>Similar keys are rarely or never released. No action is needed if these keys are meant to expire.</source>
        <translation>类似的键很少或从不被释放。如果这些键本来就应自行过期，则无需处理。</translation>
    </message>
    <message>
        <source>clients wait for a permit, and no holder returns one</source>
        <translation>客户端在等待许可，但没有持有者归还许可</translation>
    </message>
    <message>
        <source>No similar key was seen to be released, so this may be a permanent claim, such as a unique name. If it is a lock, declare its group as a mutex.</source>
        <translation>未观察到类似的键被释放，因此这可能是永久占用，例如唯一名称。如果它是锁，请将其所在的组声明为 mutex。</translation>
    </message>
    <message>
        <source>Set the permits again with the library, and check why the key was removed.</source>
        <translation>请通过客户端库重新设置许可，并检查该键被删除的原因。</translation>
    </message>
    <message>
        <source>A crashed holder never returns its permit. Count the running holders, and return the permits of those that have stopped.</source>
        <translation>崩溃的持有者不会归还许可。请清点仍在运行的持有者，并归还已停止的持有者的许可。</translation>
    </message>
    <message>
        <source>If the process that wrote this value or entry has stopped, remove what it left.</source>
        <translation>如果写入此值或条目的进程已停止，请删除它遗留的内容。</translation>
    </message>
    <message>
        <source>This key may also be application data. If it is a lock, diagnose it by name.</source>
        <translation>此键也可能是应用数据。如果它是锁，请按名称诊断。</translation>
    </message>
    <message>
        <source>clients wait for a semaphore that has no permits</source>
        <translation>客户端在等待没有许可的信号量</translation>
    </message>
    <message>
        <source>The channel of this semaphore has waiters, but its key does not exist in this database.</source>
        <translation>此信号量的频道有等待者，但其键在此数据库中不存在。</translation>
    </message>
    <message>
        <source>Waiting clients: %1. No permit has been taken or returned for at least %2.</source>
        <translation>等待的客户端：%1。至少 %2内没有许可被获取或归还。</translation>
    </message>
    <message>
        <source>acquisitions fail because their TTL is invalid</source>
        <translation>获取失败，因为 TTL 无效</translation>
    </message>
    <message>
        <source>Make the clients send a TTL that is a positive integer.</source>
        <translation>请让客户端发送正整数的 TTL。</translation>
    </message>
    <message>
        <source>Rejected acquisitions during the trace: %1.</source>
        <translation>追踪期间被拒绝的获取：%1 次。</translation>
    </message>
    <message>
        <source>No client holds this key as a lock. Its value is application data, unlike the values that clients write to acquire it.</source>
        <translation>没有客户端将此键作为锁持有。它的值是应用数据，与客户端获取锁时写入的值不同。</translation>
    </message>
    <message>
        <source>the lock&apos;s name collides with a key that stores data</source>
        <translation>锁的名称与存储数据的键冲突</translation>
    </message>
    <message>
        <source>The trace has not shown whether the holder is working. Inspect the key&apos;s value and TTL, and check whether the holder is still running.</source>
        <translation>跟踪未能显示持有者是否在工作。请查看该键的值和 TTL，并检查持有者是否仍在运行。</translation>
    </message>
    <message>
        <source>Check whether the holder is still running. If it has stopped, every later attempt is refused too, because the lock has no TTL.</source>
        <translation>请检查持有者是否仍在运行。如果它已停止，之后的每次尝试也都会被拒绝，因为该锁没有 TTL。</translation>
    </message>
    <message>
        <source>Make the clients fall back to EVAL, because a restart, a failover or SCRIPT FLUSH empties the script cache. If they cannot, restart them so that they load their scripts again.</source>
        <translation>请让客户端回退到 EVAL，因为重启、故障转移或 SCRIPT FLUSH 会清空脚本缓存。如果无法回退，请重启客户端以重新加载脚本。</translation>
    </message>
    <message>
        <source>Give the lock a name that nothing else uses. The key may hold the application&apos;s data.</source>
        <translation>请为锁使用一个不作他用的名称。该键可能存放着应用的数据。</translation>
    </message>
    <message>
        <source>The release script stops before it deletes the key. Look for its error in the application&apos;s log, and run ACL LOG to see whether one of its commands is denied.</source>
        <translation>释放脚本在删除键之前就中止了。请在应用日志中查找其错误，并运行 ACL LOG 查看它的命令是否被拒绝。</translation>
    </message>
    <message>
        <source>Check that notifications reach the waiting clients, especially through a proxy. If the clients poll, shorten their retry interval.</source>
        <translation>请检查通知能否到达等待的客户端，尤其是经过代理时。如果客户端采用轮询，请缩短重试间隔。</translation>
    </message>
    <message>
        <source>No release is needed: unless it is renewed, the lock expires within a minute. The holder may only be stalled, so check whether its process is paused or overloaded.</source>
        <translation>无需释放：除非续期，否则该锁会在一分钟内过期。持有者可能只是暂时停顿，请检查其进程是否被暂停或过载。</translation>
    </message>
    <message>
        <source>If a thread dump confirms the deadlock, restart the holder&apos;s process. To prevent it, release a read lock before requesting the write lock.</source>
        <translation>如果线程转储证实了死锁，请重启持有者的进程。为避免死锁，请先释放读锁再请求写锁。</translation>
    </message>
    <message>
        <source>If thread dumps confirm the deadlock, restart one of these clients or release one of the locks to break the cycle.</source>
        <translation>如果线程转储证实了死锁，请重启其中一个客户端或释放其中一个锁，以打破循环。</translation>
    </message>
    <message>
        <source>lock scripts keep failing, because the key holds another type of value</source>
        <translation>锁脚本持续失败，因为该键存放的是另一种类型的值</translation>
    </message>
    <message>
        <source>clients wait far longer than the lock is held</source>
        <translation>客户端的等待时间远长于锁的持有时间</translation>
    </message>
    <message>
        <source>Scripts that failed with WRONGTYPE during the trace: %1.</source>
        <translation>追踪期间因 WRONGTYPE 失败的脚本：%1。</translation>
    </message>
    <message>
        <source>A client waited for at least %1, but no hold lasted longer than %2.</source>
        <translation>有客户端等待了至少 %1，但每次持有都不超过 %2。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message numerus="yes">
        <source>%n lock commands returned an error.</source>
        <translation>
            <numerusform>%n 条锁命令返回了错误。</numerusform>
        </translation>
    </message>
    <message>
        <source>A single error can come from a deployment or a manual command.</source>
        <translation>个别错误可能由部署或手动命令引起。</translation>
    </message>
    <message>
        <source>Search the application&apos;s log for errors of its lock commands or scripts.</source>
        <translation>请在应用日志中查找锁命令或脚本的错误。</translation>
    </message>
    <message numerus="yes">
        <source>The server rejected %n acquisitions, because the TTL was not a positive integer.</source>
        <translation>
            <numerusform>服务器拒绝了 %n 次获取，因为 TTL 不是正整数。</numerusform>
        </translation>
    </message>
    <message>
        <source>A client may compute its TTL from a deadline that had just passed.</source>
        <translation>客户端可能根据刚刚过去的截止时间计算了 TTL。</translation>
    </message>
    <message>
        <source>Search the application&apos;s log for &quot;invalid expire time&quot;.</source>
        <translation>请在应用日志中搜索“invalid expire time”。</translation>
    </message>
    <message>
        <source>The server does not say which keys caused the errors, so they may concern other commands.</source>
        <translation>服务器不会说明哪些键导致了错误，因此这些错误可能来自其他命令。</translation>
    </message>
    <message>
        <source>A client kept waiting for at least %1 after the lock had become free.</source>
        <translation>锁空闲后，某个客户端仍继续等待了至少 %1。</translation>
    </message>
    <message>
        <source>The client may have been paused, or may wait for a result rather than for the lock.</source>
        <translation>该客户端可能曾被暂停，也可能在等待结果而不是等待锁。</translation>
    </message>
    <message>
        <source>Search the application&apos;s log for lock timeouts, and check that Pub/Sub messages reach that client.</source>
        <translation>请在应用日志中查找锁超时，并检查 Pub/Sub 消息能否到达该客户端。</translation>
    </message>
    <message numerus="yes">
        <source>%n attempts were refused although nobody held the lock.</source>
        <translation>
            <numerusform>锁无人持有，却有 %n 次尝试被拒绝。</numerusform>
        </translation>
    </message>
    <message>
        <source>The script may also test another key, such as a queue of waiters.</source>
        <translation>脚本可能还会检查其他键，例如等待者队列。</translation>
    </message>
    <message>
        <source>Check whether the lock&apos;s queue begins with a client that no longer runs.</source>
        <translation>请检查锁的队首是否为已不再运行的客户端。</translation>
    </message>
    <message numerus="yes">
        <source>%n clients tried repeatedly, and then left without the lock.</source>
        <translation>
            <numerusform>%n 个客户端反复尝试后，未获取到锁便离开了。</numerusform>
        </translation>
    </message>
    <message>
        <source>The application may be designed to skip its work after a timeout.</source>
        <translation>应用可能本就设计为超时后跳过工作。</translation>
    </message>
    <message>
        <source>Check what the application does when it cannot acquire the lock, and compare its wait limit with the length of a hold.</source>
        <translation>请检查应用在无法获取锁时的行为，并将其等待上限与持有时长进行比较。</translation>
    </message>
    <message numerus="yes">
        <source>%n releases found the lock already free.</source>
        <translation>
            <numerusform>有 %n 次释放发生时锁已空闲。</numerusform>
        </translation>
    </message>
    <message>
        <source>Some applications release a lock twice to be safe.</source>
        <translation>有些应用为稳妥起见会释放两次锁。</translation>
    </message>
    <message>
        <source>Check whether the lock is released before its work has ended.</source>
        <translation>请检查锁是否在工作结束前就被释放。</translation>
    </message>
    <message numerus="yes">
        <source>Clients sent %n releases, but no client was seen to acquire such a lock.</source>
        <translation>
            <numerusform>客户端发送了 %n 次释放，但未见任何客户端获取此类锁。</numerusform>
        </translation>
    </message>
    <message>
        <source>The application may delete these keys as a precaution.</source>
        <translation>应用可能只是出于预防而删除这些键。</translation>
    </message>
    <message>
        <source>Check whether the code that starts the work acquires the lock, and under the same key.</source>
        <translation>请检查启动工作的代码是否获取了锁，以及是否使用同一个键。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n holds expired instead of being released.</source>
        <translation>
            <numerusform>%n 次持有中有 %1 次过期而未被释放。</numerusform>
        </translation>
    </message>
    <message>
        <source>The TTL was %1.</source>
        <translation>TTL 为 %1。</translation>
    </message>
    <message>
        <source>The latest expiry was at %1.</source>
        <translation>最近一次过期发生在 %1。</translation>
    </message>
    <message>
        <source>A holder may have been restarted, or the application may leave this lock to expire.</source>
        <translation>持有者可能已重启，或者应用本就让此锁自行过期。</translation>
    </message>
    <message>
        <source>Check whether the work takes longer than the TTL. A longer diagnosis can show a holder that returns to its expired lock.</source>
        <translation>请检查工作耗时是否超过 TTL。更长的诊断可以发现再次使用已过期锁的持有者。</translation>
    </message>
    <message numerus="yes">
        <source>At least %n holds are old, including %1.</source>
        <translation>
            <numerusform>至少 %n 次持有已持续很久，包括 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>This key may be a lock, and has not changed for at least %1.</source>
        <translation>此键是疑似锁，且至少 %1没有变化。</translation>
    </message>
    <message>
        <source>The lock has not been renewed for at least %1, and a renewal is overdue.</source>
        <translation>锁已至少 %1未续期，续期已逾期。</translation>
    </message>
    <message>
        <source>The lock has been held for at least %1, and its job was not found.</source>
        <translation>锁已持有至少 %1，且未找到其任务。</translation>
    </message>
    <message>
        <source>The lock has been held for at least %1, with no sign of its holder.</source>
        <translation>锁已持有至少 %1，没有持有者的活动迹象。</translation>
    </message>
    <message>
        <source>Refused attempts: %1.</source>
        <translation>被拒绝的尝试：%1 次。</translation>
    </message>
    <message>
        <source>Other holds took up to %1.</source>
        <translation>其他持有最长为 %1。</translation>
    </message>
    <message>
        <source>The key has no TTL.</source>
        <translation>该键没有 TTL。</translation>
    </message>
    <message>
        <source>The key expires in %1.</source>
        <translation>该键将在 %1后过期。</translation>
    </message>
    <message>
        <source>A running job and a killed one look the same.</source>
        <translation>正在运行的任务与被终止的任务看起来一样。</translation>
    </message>
    <message>
        <source>Check whether that job is running.</source>
        <translation>请检查该任务是否在运行。</translation>
    </message>
    <message>
        <source>The key may be ordinary data, or its holder may still be working.</source>
        <translation>该键可能是普通数据，或者其持有者仍在工作。</translation>
    </message>
    <message>
        <source>Check whether the application uses this key as a lock.</source>
        <translation>请检查应用是否将此键用作锁。</translation>
    </message>
    <message>
        <source>The holder may be paused, or may use a shorter TTL than its library&apos;s default.</source>
        <translation>持有者可能已暂停，或使用了比锁组件默认值更短的 TTL。</translation>
    </message>
    <message>
        <source>The job may be stored where Lockscope does not look.</source>
        <translation>任务可能存放在 Lockscope 不会查找的位置。</translation>
    </message>
    <message>
        <source>The application may keep these keys on purpose. If so, declare their role.</source>
        <translation>应用可能有意保留这些键。若是如此，请声明其角色。</translation>
    </message>
    <message>
        <source>This lock was acquired every %1 until %2, but has not been acquired for at least %3.</source>
        <translation>此锁在 %2 之前每 %1被获取一次，但已至少 %3未被获取。</translation>
    </message>
    <message>
        <source>The job may have been paused, or may have no work to do.</source>
        <translation>任务可能已暂停，或没有工作可做。</translation>
    </message>
    <message>
        <source>Check whether the job&apos;s process is running, and whether its threads wait inside that process.</source>
        <translation>请检查任务的进程是否在运行，以及其线程是否在该进程内部等待。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>This may be normal for the application.</source>
        <translation>这对该应用来说可能是正常的。</translation>
    </message>
    <message>
        <source>Check whether the application expects this behavior.</source>
        <translation>请检查这是否为应用的预期行为。</translation>
    </message>
    <message>
        <source>No lock activity was seen in %1.</source>
        <translation>在 %1内未见任何锁活动。</translation>
    </message>
    <message>
        <source>No lock activity was seen.</source>
        <translation>未见任何锁活动。</translation>
    </message>
    <message numerus="yes">
        <source>No problem was proven, but %1 of %n lock groups could not be verified.</source>
        <translation>
            <numerusform>未证实存在问题，但 %n 个锁分组中有 %1 个无法验证。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 seen working</source>
        <comment>lock groups</comment>
        <translation>%1 个运行正常</translation>
    </message>
    <message>
        <source>%1 with young or expected holds</source>
        <comment>lock groups</comment>
        <translation>%1 个持有时间尚短或符合预期</translation>
    </message>
    <message>
        <source>%1 not verified</source>
        <comment>lock groups</comment>
        <translation>%1 个未验证</translation>
    </message>
    <message>
        <source>Lock groups: %1.</source>
        <translation>锁分组：%1。</translation>
    </message>
    <message>
        <source>ended at %1, when the lock expired</source>
        <translation>于 %1 因锁过期而结束</translation>
    </message>
    <message>
        <source>ended at %1 by a force-release</source>
        <translation>于 %1 因强制释放而结束</translation>
    </message>
    <message>
        <source>ended at %1, when the lock was released</source>
        <translation>于 %1 因锁被释放而结束</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1，时间为 %2</translation>
    </message>
    <message>
        <source>the leader&apos;s lock expired at %1; no successor seen</source>
        <translation>领导者的锁于 %1 过期；未发现继任者</translation>
    </message>
    <message>
        <source>since %1, last confirmed at %2</source>
        <translation>自 %1 起，最后一次确认于 %2</translation>
    </message>
    <message>
        <source>alert: %1</source>
        <translation>告警：%1</translation>
    </message>
    <message>
        <source>this may be a new hold with the same token</source>
        <translation>这可能是使用相同令牌的新一次持有</translation>
    </message>
    <message>
        <source>%1. %2 (seen by an earlier diagnosis)</source>
        <translation>%1. %2（由之前的诊断发现）</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Unverified</source>
        <translation>未验证</translation>
    </message>
    <message>
        <source>Seen</source>
        <translation>现象</translation>
    </message>
    <message>
        <source>However</source>
        <translation>不过</translation>
    </message>
    <message>
        <source>To decide</source>
        <translation>如何判定</translation>
    </message>
    <message>
        <source>The job may not have been due, or it may be waiting inside its own process. If you expected a lock, observe for longer with --duration, and check the database number.</source>
        <translation>任务可能尚未到执行时间，也可能正在其进程内部等待。如果预期应有锁，请用 --duration 延长观察时间，并检查数据库编号。</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message numerus="yes">
        <source>%n more unverified groups are not shown. Use --verbose to show all.</source>
        <translation>
            <numerusform>另有 %n 个未验证的分组未显示。使用 --verbose 显示全部。</numerusform>
        </translation>
    </message>
    <message>
        <source>This library always sets a TTL, so find out which client has removed it.</source>
        <translation>此锁组件总是设置 TTL，请查明是哪个客户端移除了它。</translation>
    </message>
    <message>
        <source>To prevent this, give the lock a TTL with %1.</source>
        <translation>为避免此问题，请通过 %1 为锁设置 TTL。</translation>
    </message>
    <message>
        <source>A holder that dies keeps this lock for its whole TTL, which is set with %1.</source>
        <translation>持有者终止后，此锁会保留至 TTL 结束；TTL 通过 %1 设置。</translation>
    </message>
    <message>
        <source>The minimum time is set with %1.</source>
        <translation>最短持有时间通过 %1 设置。</translation>
    </message>
    <message>
        <source>The TTL is set with %1.</source>
        <translation>TTL 通过 %1 设置。</translation>
    </message>
    <message>
        <source>The holder (client %1) is probably still connected.</source>
        <translation>持有者（客户端 %1）很可能仍保持连接。</translation>
    </message>
    <message>
        <source>The holder&apos;s status is unknown: a working holder does not touch this kind of lock.</source>
        <translation>持有者状态未知：正在工作的持有者不会访问这类锁。</translation>
    </message>
    <message>
        <source>held much longer than similar locks, for at least %1</source>
        <translation>持有时间远长于同类锁，已至少 %1</translation>
    </message>
    <message>
        <source>The holder is silent: no activity for at least %1. It may still be working, because a working holder does not touch this kind of lock.</source>
        <translation>持有者没有动静：至少 %1没有活动。它可能仍在工作，因为正在工作的持有者不会访问这类锁。</translation>
    </message>
    <message>
        <source>If this is a leader with standbys, add these lines to %1:</source>
        <translation>如果这是带有备用进程的领导者，请将以下几行添加到 %1：</translation>
    </message>
    <message>
        <source>If this key is meant to expire, add these lines to %1:</source>
        <translation>如果该键本应自行过期，请将以下几行添加到 %1：</translation>
    </message>
    <message>
        <source>If a queued job releases this lock later, add these lines to %1:</source>
        <translation>如果该锁稍后由排队的作业释放，请将以下几行添加到 %1：</translation>
    </message>
    <message>
        <source>If the job must run only once, keep its lock for a minimum time.</source>
        <translation>如果任务只能运行一次，请为其锁设置最短持有时间。</translation>
    </message>
    <message>
        <source>Check whether that holder had died. If it was only stalled, it continued its work while the next holder had the lock.</source>
        <translation>请检查该持有者当时是否已终止。如果它只是停顿，那么在下一个持有者持有锁期间，它仍继续了工作。</translation>
    </message>
    <message>
        <source>%1 has stopped counting errors (ERRORSTATS_DISABLED), so failing lock commands may be missed. CONFIG RESETSTAT enables the counters again</source>
        <translation>%1 已停止统计错误（ERRORSTATS_DISABLED），因此可能漏掉失败的锁命令。CONFIG RESETSTAT 可重新启用计数器</translation>
    </message>
    <message>
        <source>an earlier hold expired at %1 instead of being released</source>
        <translation>此前的一次持有于 %1 过期，而未被释放</translation>
    </message>
    <message>
        <source>At %1, a holder released this lock after %2, and at once acquired %3 again, which it had held inside this lock. It then continued without this lock.</source>
        <translation>在 %1，某持有者在持有 %2后释放了此锁，并立即重新获取了此前嵌套在此锁内持有的 %3，随后在没有此锁的情况下继续工作。</translation>
    </message>
    <message>
        <source>The remaining work may need only the inner lock.</source>
        <translation>剩余的工作可能只需要内层锁。</translation>
    </message>
    <message>
        <source>Check whether a retry or an error handler releases the lock before its work has ended.</source>
        <translation>请检查是否有重试或错误处理代码在工作结束前释放了锁。</translation>
    </message>
    <message>
        <source>A job lost its lock or lease while it ran, and failed at %1.</source>
        <translation>某任务在运行期间失去了锁或租约，并于 %1 失败。</translation>
    </message>
    <message>
        <source>A job is listed as running, but its lock or lease has expired.</source>
        <translation>某任务被记录为正在运行，但其锁或租约已过期。</translation>
    </message>
    <message>
        <source>A job has held this lock since %1, but a worker has since reported that it runs no job.</source>
        <translation>某任务自 %1 起持有此锁，但此后有工作进程报告其没有正在运行的任务。</translation>
    </message>
    <message>
        <source>A job lost its lock or lease while it ran, and was queued again.</source>
        <translation>某任务在运行期间失去了锁或租约，并已重新入队。</translation>
    </message>
    <message>
        <source>Name: %1.</source>
        <translation>名称：%1。</translation>
    </message>
    <message>
        <source>Stalled jobs: at least %1.</source>
        <translation>停滞的任务：至少 %1 个。</translation>
    </message>
    <message>
        <source>Another worker may be running the job.</source>
        <translation>该任务可能正由另一个工作进程运行。</translation>
    </message>
    <message>
        <source>The job&apos;s worker may have been restarted.</source>
        <translation>该任务的工作进程可能已重启。</translation>
    </message>
    <message>
        <source>Check whether the worker was killed, or whether the job blocks it for longer than the TTL.</source>
        <translation>请检查工作进程是否被终止，或任务阻塞工作进程的时间是否超过了 TTL。</translation>
    </message>
    <message>
        <source>The TTL clears the problem in %1.</source>
        <translation>TTL 将在 %1后消除此问题。</translation>
    </message>
    <message>
        <source>One thread holds these locks. If they form a multi-lock, its waiters stay blocked until all of them are free.</source>
        <translation>这些锁由同一个线程持有。如果它们组成一个联锁，其等待者会一直阻塞，直到所有这些锁都空闲。</translation>
    </message>
    <message>
        <source>Seen by the diagnosis of %1.</source>
        <translation>此情况由 %1 的诊断发现。</translation>
    </message>
    <message>
        <source>%1; latest expiry at %2</source>
        <translation>%1；最近一次过期发生在 %2</translation>
    </message>
    <message>
        <source>≥%1 blocked now (%2 ago: %3)</source>
        <translation>当前 ≥%1 个被阻塞（%2前：%3 个）</translation>
    </message>
    <message>
        <source>%1 ago: %2</source>
        <comment>an old count of clients</comment>
        <translation>%1前：%2</translation>
    </message>
    <message numerus="yes">
        <source>%n holds expired instead of being released.</source>
        <translation>
            <numerusform>%n 次持有过期而未被释放。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The server also sent %n replies with error %1, for unknown keys.</source>
        <translation>
            <numerusform>服务器还返回了 %n 次 %1 错误，涉及的键未知。</numerusform>
        </translation>
    </message>
    <message>
        <source>If this key is a cooldown that is meant to expire, leave it. Otherwise, check whether the holder is still running. If it is not, release the lock.</source>
        <translation>如果此键是本应自行过期的冷却键，请保留它。否则，请检查持有者是否仍在运行；如果已停止，请释放该锁。</translation>
    </message>
    <message>
        <source>A holder&apos;s script read the key, but did not delete it.</source>
        <translation>持有者的脚本读取了该键，但没有删除它。</translation>
    </message>
    <message>
        <source>The server also sent replies with error %1, which may concern other keys.</source>
        <translation>服务器还返回了 %1 错误响应，这些错误可能与其他键有关。</translation>
    </message>
    <message>
        <source>The number of locks is unconfirmed, because some keys could not be read.</source>
        <translation>部分键无法读取，因此锁的数量未确认。</translation>
    </message>
    <message>
        <source>The holder&apos;s process was still running %1 ago, when it acquired another lock.</source>
        <translation>持有者的进程在 %1前获取了另一把锁，当时仍在运行。</translation>
    </message>
    <message>
        <source>It is still connected, and may still be working on one slow step.</source>
        <translation>持有者仍保持连接，可能仍在执行某个耗时的步骤。</translation>
    </message>
    <message>
        <source>It may still be working.</source>
        <translation>持有者可能仍在工作。</translation>
    </message>
    <message>
        <source>This may be a new hold with the same token, so a release is not safe yet. Check whether the holder is still running.</source>
        <translation>这可能是使用相同令牌的一次新持有，因此现在释放还不安全。请检查持有者是否仍在运行。</translation>
    </message>
    <message>
        <source>This may be a new hold with the same token, so a release is not safe yet. A longer diagnosis can confirm the problem.</source>
        <translation>这可能是使用相同令牌的一次新持有，因此现在释放还不安全。更长时间的诊断可以确认该问题。</translation>
    </message>
    <message>
        <source>Leave the lock: its holder is connected, and nobody waits. If one step of the work can outlast the TTL, raise the TTL or renew the lock from a separate thread.</source>
        <translation>请保留该锁：持有者仍保持连接，且没有等待者。如果工作中的某个步骤可能超过 TTL，请增大 TTL，或在单独的线程中续期。</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <comment>a problem and its end</comment>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>The key has been held and renewed for at least %1.</source>
        <translation>该键已被持有并持续续期至少 %1。</translation>
    </message>
    <message>
        <source>The key looks like a heartbeat, and its client may be meant to stay.</source>
        <translation>该键看起来是心跳，其客户端可能本就应当长期存在。</translation>
    </message>
    <message>
        <source>Check whether that client waits for a lock that it never gets.</source>
        <translation>请检查该客户端是否在等待一把始终获取不到的锁。</translation>
    </message>
    <message>
        <source>Nobody may be waiting, but waiters cannot be detected on this server.</source>
        <translation>可能没有客户端在等待，但在此服务器上无法检测等待者。</translation>
    </message>
    <message>
        <source>Check whether the holder&apos;s work makes progress, and whether clients wait.</source>
        <translation>请检查持有者的工作是否有进展，以及是否有客户端在等待。</translation>
    </message>
    <message>
        <source>%1 lock groups</source>
        <translation>%1 个锁分组</translation>
    </message>
    <message>
        <source>These groups stopped together at about %1, and have not been acquired since. They include %2, %3.</source>
        <translation>这些分组在 %1 前后同时停止，此后未再被获取。其中包括 %2、%3。</translation>
    </message>
    <message>
        <source>The application may have been shut down on purpose.</source>
        <translation>应用可能是被有意关闭的。</translation>
    </message>
    <message>
        <source>Check whether its workers are running, and whether they finished their last jobs.</source>
        <translation>请检查其工作进程是否仍在运行，以及是否完成了最后的任务。</translation>
    </message>
    <message>
        <source>Waiters cannot be detected on this server.</source>
        <translation>在此服务器上无法检测等待者。</translation>
    </message>
    <message>
        <source>holds are released in time again</source>
        <translation>持有已恢复按时释放</translation>
    </message>
    <message>
        <source>the declared role explains the behavior</source>
        <translation>声明的角色可以解释该行为</translation>
    </message>
    <message>
        <source>the server accepts the commands again</source>
        <translation>服务器已恢复接受命令</translation>
    </message>
    <message>
        <source>the lock has a new holder</source>
        <translation>该锁已有新的持有者</translation>
    </message>
    <message>
        <source>the holder renews the lock again</source>
        <translation>持有者已恢复续期</translation>
    </message>
    <message>
        <source>not seen again</source>
        <translation>未再出现</translation>
    </message>
    <message>
        <source>No current problems found.</source>
        <translation>未发现当前存在的问题。</translation>
    </message>
    <message>
        <source>No current problems found so far.</source>
        <translation>到目前为止，未发现当前存在的问题。</translation>
    </message>
    <message>
        <source>Ended problems: %1.</source>
        <translation>已结束的问题：%1。</translation>
    </message>
    <message>
        <source>Problems not seen again: %1.</source>
        <translation>未再出现的问题：%1。</translation>
    </message>
    <message>
        <source>has ended; last seen at %1</source>
        <translation>已结束；最后出现于 %1</translation>
    </message>
    <message>
        <source>not seen again since %1</source>
        <translation>自 %1 起未再出现</translation>
    </message>
    <message>
        <source>has ended, because %1; last seen at %2</source>
        <translation>已结束，因为%1；最后出现于 %2</translation>
    </message>
</context>
<context>
    <name>lockscope::Audit</name>
    <message>
        <source>Force-release</source>
        <translation>强制释放</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Shorten</source>
        <translation>缩短租约</translation>
    </message>
    <message>
        <source>Add a TTL</source>
        <translation>添加 TTL</translation>
    </message>
    <message>
        <source>Take over</source>
        <translation>接管</translation>
    </message>
    <message>
        <source>Hand back</source>
        <translation>交还</translation>
    </message>
    <message>
        <source>Kill connection</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>Acquire</source>
        <translation>获取</translation>
    </message>
    <message>
        <source>Extend</source>
        <translation>续期</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>already gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>holder changed</source>
        <translation>持有者已变</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>未发送</translation>
    </message>
    <message>
        <source>Refused; nothing was changed.</source>
        <translation>已拒绝；未做任何更改。</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已获取</translation>
    </message>
    <message>
        <source>extended</source>
        <translation>已延长</translation>
    </message>
    <message>
        <source>Writes enabled</source>
        <translation>启用写入</translation>
    </message>
    <message>
        <source>Release request</source>
        <translation>释放请求</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>追踪</translation>
    </message>
    <message>
        <source>enabled</source>
        <translation>已启用</translation>
    </message>
    <message>
        <source>key already existed</source>
        <translation>键已存在</translation>
    </message>
    <message>
        <source>already expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>held by another client</source>
        <translation>由其他客户端持有</translation>
    </message>
    <message>
        <source>no longer held</source>
        <translation>已不再持有</translation>
    </message>
    <message>
        <source>no outcome recorded</source>
        <translation>未记录结果</translation>
    </message>
    <message>
        <source>Restored. The lock expires in %1.</source>
        <translation>已恢复。锁将在 %1后过期。</translation>
    </message>
    <message>
        <source>The key is free. The lock will be restored without a TTL.</source>
        <translation>该键未被占用。恢复后的锁没有 TTL。</translation>
    </message>
    <message>
        <source>The lock would already have expired, so there is nothing to restore.</source>
        <translation>按原 TTL 计算，该锁现已过期，因此无需恢复。</translation>
    </message>
    <message>
        <source>Outcome unknown: the reply was lost, and the command is not retried. Check the lock.</source>
        <translation>结果未知：响应已丢失，命令不会重试。请检查该锁。</translation>
    </message>
    <message>
        <source>The entry has no saved value</source>
        <translation>该条目没有保存的值</translation>
    </message>
    <message>
        <source>The previous value was too large to save</source>
        <translation>原值过大，未能保存</translation>
    </message>
    <message>
        <source>The previous value could not be read before the action</source>
        <translation>操作前无法读取原值</translation>
    </message>
    <message>
        <source>The key is free. The lock will be restored with a TTL of %1.</source>
        <translation>该键未被占用。恢复后锁的 TTL 为 %1。</translation>
    </message>
    <message>
        <source>The lock has a new holder, so it will not be changed.</source>
        <translation>该锁已有新的持有者，因此不会做任何更改。</translation>
    </message>
    <message>
        <source>The lock is unchanged, so its previous TTL can be restored.</source>
        <translation>该锁未发生变化，可以恢复其先前的 TTL。</translation>
    </message>
    <message>
        <source>The lock has been renewed, released or acquired again since its TTL was changed.</source>
        <translation>TTL 更改之后，该锁已被续期、释放或重新获取。</translation>
    </message>
    <message>
        <source>undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
    <message>
        <source>This holder&apos;s lock can be restored without affecting the other holders.</source>
        <translation>可以恢复此持有者的锁，不影响其他持有者。</translation>
    </message>
    <message>
        <source>This action did not delete anything</source>
        <translation>此操作未删除任何内容</translation>
    </message>
    <message>
        <source>The action did not change anything</source>
        <translation>该操作没有更改任何内容</translation>
    </message>
    <message>
        <source>Restored without a TTL, like the original lock.</source>
        <translation>已恢复。与原锁一样，没有 TTL。</translation>
    </message>
    <message>
        <source>Already restored (see entry %1)</source>
        <translation>已恢复（见条目 %1）</translation>
    </message>
    <message>
        <source>The lock was acquired again after its release, so it cannot be restored for this holder.</source>
        <translation>无法恢复此持有者的锁，因为该锁在释放后已被再次获取。</translation>
    </message>
    <message>
        <source>Batch of %L1: %2, …</source>
        <translation>批量（%L1 条）：%2 等</translation>
    </message>
</context>
<context>
    <name>lockscope::AuditDetails</name>
    <message>
        <source>any</source>
        <translation>任意</translation>
    </message>
    <message>
        <source>%1, found %2</source>
        <translation>%1，实际为 %2</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>%1 after %2</source>
        <translation>%1，于 %2后</translation>
    </message>
    <message>
        <source>undoes entry %1</source>
        <translation>撤销条目 %1</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>Entry:</source>
        <translation>条目：</translation>
    </message>
    <message>
        <source>Time:</source>
        <translation>时间：</translation>
    </message>
    <message>
        <source>Key:</source>
        <translation>键：</translation>
    </message>
    <message>
        <source>Outcome:</source>
        <translation>结果：</translation>
    </message>
    <message>
        <source>Error:</source>
        <translation>错误：</translation>
    </message>
    <message>
        <source>Per node:</source>
        <translation>各节点：</translation>
    </message>
    <message>
        <source>Next holder:</source>
        <translation>下一个持有者：</translation>
    </message>
    <message>
        <source>Reason:</source>
        <translation>原因：</translation>
    </message>
    <message>
        <source>Ticket:</source>
        <translation>工单：</translation>
    </message>
    <message>
        <source>Who:</source>
        <translation>操作员：</translation>
    </message>
    <message>
        <source>Redis user:</source>
        <translation>Redis 用户：</translation>
    </message>
    <message>
        <source>Server:</source>
        <translation>服务器：</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>环境：</translation>
    </message>
    <message>
        <source>Before:</source>
        <translation>操作前：</translation>
    </message>
    <message>
        <source>Related:</source>
        <translation>相关：</translation>
    </message>
    <message>
        <source>saved for restore</source>
        <translation>已保存，可用于恢复</translation>
    </message>
    <message>
        <source>none within %1</source>
        <translation>%1内无人获取</translation>
    </message>
    <message>
        <source>restored by entry %1</source>
        <translation>已恢复（见条目 %1）</translation>
    </message>
    <message>
        <source>Select an entry to see its details.</source>
        <translation>选择一个条目以查看详情。</translation>
    </message>
    <message>
        <source>Action:</source>
        <translation>操作：</translation>
    </message>
    <message>
        <source>Library:</source>
        <translation>锁组件：</translation>
    </message>
    <message>
        <source>Fingerprint:</source>
        <translation>指纹：</translation>
    </message>
    <message>
        <source>TTL was %1 at the time of the action</source>
        <translation>操作时 TTL 剩余 %1</translation>
    </message>
</context>
<context>
    <name>lockscope::AuditModel</name>
    <message>
        <source>Who</source>
        <translation>操作员</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Fingerprint</source>
        <translation>指纹</translation>
    </message>
</context>
<context>
    <name>lockscope::AuditWindow</name>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <translation>恢复(&amp;R)…</translation>
    </message>
    <message>
        <source>Audit log</source>
        <translation>审计日志</translation>
    </message>
    <message>
        <source>Key, reason, ticket, user, host or server</source>
        <translation>键、原因、工单、用户、主机或服务器</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>All outcomes</source>
        <translation>所有结果</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>任何时间</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近一小时</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>最近 24 小时</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>最近 30 天</translation>
    </message>
    <message>
        <source>Entries</source>
        <translation>条目</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln entries</source>
        <translation>
            <numerusform>%Ln 个条目</numerusform>
        </translation>
    </message>
    <message>
        <source>Select an entry first</source>
        <translation>请先选择一个条目</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>Checking every entry…</source>
        <translation>正在检查每个条目…</translation>
    </message>
    <message>
        <source>Export the audit log</source>
        <translation>导出审计日志</translation>
    </message>
    <message>
        <source>CSV (*.csv);;JSON (*.json)</source>
        <translation>CSV (*.csv);;JSON (*.json)</translation>
    </message>
    <message>
        <source>All actions</source>
        <translation>所有操作</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>No entries match the filters.</source>
        <translation>没有符合筛选条件的条目。</translation>
    </message>
    <message numerus="yes">
        <source>Problem: %1. The preceding %2 rows are intact. Preserve the file and find out who had access to it.</source>
        <translation>
            <numerusform>问题：%1。之前的 %2 行完好。请保留该文件，并查明哪些人曾有权访问该文件。</numerusform>
        </translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Verif&amp;y the chain</source>
        <translation>校验哈希链(&amp;Y)</translation>
    </message>
    <message>
        <source>Rel&amp;oad</source>
        <translation>重新加载(&amp;O)</translation>
    </message>
    <message numerus="yes">
        <source>The log has %1 rows. To detect truncation later, keep a copy of the last hash in a safe place: %2</source>
        <translation>
            <numerusform>日志共 %1 行。为便于日后发现截断，请妥善保存最后一个哈希值：%2</numerusform>
        </translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>This deployment</source>
        <translation>当前部署</translation>
    </message>
    <message>
        <source>All servers</source>
        <translation>所有服务器</translation>
    </message>
    <message>
        <source>This environment</source>
        <translation>当前环境</translation>
    </message>
    <message>
        <source>There are no entries for this deployment. Select “All servers” to see the whole log.</source>
        <translation>当前部署没有记录。选择“所有服务器”可查看完整日志。</translation>
    </message>
    <message>
        <source>Check whether any entries were changed, removed, reordered or inserted</source>
        <translation>检查是否有条目被修改、删除、重排或插入</translation>
    </message>
    <message>
        <source>The audit log is empty. Force-releases, restores and requests to enable writes
are recorded here before any command is sent to the server.</source>
        <translation>审计日志为空。向服务器发送任何命令之前，
强制释放、恢复和启用写入的请求都会先记录在这里。</translation>
    </message>
    <message>
        <source>Restore the lock if no other client holds it</source>
        <translation>如果该锁未被其他客户端持有，则将其恢复</translation>
    </message>
    <message numerus="yes">
        <source>Exported %Ln entries.</source>
        <translation>
            <numerusform>已导出 %Ln 个条目。</numerusform>
        </translation>
    </message>
    <message>
        <source>The hash chain is broken at row %1.</source>
        <translation>哈希链在第 %1 行断裂。</translation>
    </message>
    <message>
        <source>The hash chain is broken.</source>
        <translation>哈希链已断裂。</translation>
    </message>
    <message>
        <source>An action may have been logged under a former master, so entries from all servers in this environment are shown.</source>
        <translation>显示此环境中所有服务器的条目，因为操作可能记录在以前的主节点名下。</translation>
    </message>
    <message numerus="yes">
        <source>The hash chain is intact (%Ln entries).</source>
        <translation>
            <numerusform>哈希链完整：%Ln 个条目。</numerusform>
        </translation>
    </message>
    <message>
        <source>Show all entries</source>
        <translation>显示所有条目</translation>
    </message>
    <message>
        <source>Show the batch&apos;s entries</source>
        <translation>显示此批次的条目</translation>
    </message>
    <message>
        <source>&amp;Undo batch…</source>
        <translation>撤销整批(&amp;U)…</translation>
    </message>
    <message>
        <source>A restore cannot be undone. Release the locks again instead.</source>
        <translation>恢复操作无法撤销。请改为再次释放这些锁。</translation>
    </message>
    <message>
        <source>No lock of this batch can be restored.</source>
        <translation>此批次中没有可以恢复的锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::BannerArea</name>
    <message>
        <source>Show the next message</source>
        <translation>显示下一条消息</translation>
    </message>
    <message numerus="yes">
        <source>%Ln more</source>
        <comment>messages</comment>
        <translation>
            <numerusform>还有 %Ln 条</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::BatchRestoreDialog</name>
    <message numerus="yes">
        <source>Restore %n locks</source>
        <translation>
            <numerusform>恢复 %n 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>Locks to restore</source>
        <translation>要恢复的锁</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>正在检查…</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>for example: the worker was still running</source>
        <translation>例如：工作进程仍在运行</translation>
    </message>
    <message>
        <source>&amp;Reason (required):</source>
        <translation>原因（必填）(&amp;R)：</translation>
    </message>
    <message>
        <source>Server: %1</source>
        <translation>服务器：%1</translation>
    </message>
    <message numerus="yes">
        <source>Restored %1 of %2 locks.</source>
        <translation>
            <numerusform>已恢复 %1 个锁，共 %2 个。</numerusform>
        </translation>
    </message>
    <message>
        <source>Waiting for the server&apos;s reply</source>
        <translation>正在等待服务器的响应</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>Nothing to restore</source>
        <translation>没有可恢复的锁</translation>
    </message>
    <message numerus="yes">
        <source>Re&amp;store %n locks</source>
        <translation>
            <numerusform>恢复 %n 个锁(&amp;S)</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Restores each lock with its previous value and remaining TTL, unless another client has acquired the lock. The original holders are not notified and may no longer be running.</source>
        <translation>按原值和剩余 TTL 恢复各个锁（已被其他客户端获取的除外）。原持有者不会收到通知，且可能已不在运行。</translation>
    </message>
    <message>
        <source>This production connection is read-only. Enable writes first.</source>
        <translation>此生产连接为只读。请先启用写入。</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Not sent: the batch was stopped.</source>
        <translation>未发送：批量操作已停止。</translation>
    </message>
</context>
<context>
    <name>lockscope::CapabilityCard</name>
    <message>
        <source>Allowed: %1</source>
        <translation>允许：%1</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Permissions on %1</source>
        <translation>%1 上的权限</translation>
    </message>
</context>
<context>
    <name>lockscope::CautionBox</name>
    <message>
        <source>This key is a lock: release it any&amp;way</source>
        <translation>此键是锁：仍然释放(&amp;W)</translation>
    </message>
    <message>
        <source>Release even thou&amp;gh this cannot be undone</source>
        <translation>即使无法撤销也要释放(&amp;G)</translation>
    </message>
</context>
<context>
    <name>lockscope::CheckLanes</name>
    <message>
        <source>Counterexample</source>
        <translation>反例</translation>
    </message>
</context>
<context>
    <name>lockscope::ChecksView</name>
    <message>
        <source>Checks</source>
        <translation>检查</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>性质</translation>
    </message>
    <message>
        <source>Checks: %1</source>
        <translation>检查：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::Cli</name>
    <message>
        <source>the token is empty</source>
        <translation>令牌为空</translation>
    </message>
    <message>
        <source>%1 has no option --%2</source>
        <translation>%1 不支持选项 --%2</translation>
    </message>
    <message>
        <source>unexpected argument &apos;%1&apos;</source>
        <translation>多余的参数“%1”</translation>
    </message>
    <message>
        <source>unknown command &apos;%1&apos;</source>
        <translation>未知命令“%1”</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>STATE</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>KEY</source>
        <translation>键</translation>
    </message>
    <message>
        <source>FAMILY</source>
        <translation>锁类</translation>
    </message>
    <message>
        <source>TOKEN</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>OWNER</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>REMAINING</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>HELD</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>RENEWALS</source>
        <translation>续期次数</translation>
    </message>
    <message>
        <source>DB</source>
        <translation>库</translation>
    </message>
    <message>
        <source>NODE</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>already gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>not released: the holder has changed</source>
        <translation>未释放：持有者已变更</translation>
    </message>
    <message>
        <source>to be released</source>
        <translation>将被释放</translation>
    </message>
    <message>
        <source>no lock matches</source>
        <translation>没有匹配的锁</translation>
    </message>
    <message>
        <source>Password for %1: </source>
        <translation>%1 的密码： </translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>type</source>
        <translation>类型</translation>
    </message>
    <message>
        <source>family</source>
        <translation>锁类</translation>
    </message>
    <message>
        <source>confidence</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>value</source>
        <translation>值</translation>
    </message>
    <message numerus="yes">
        <source>no token (%1 bytes)</source>
        <translation>
            <numerusform>没有令牌（%1 字节）</numerusform>
        </translation>
    </message>
    <message>
        <source>owner</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>remaining</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>idle</source>
        <translation>空闲时间</translation>
    </message>
    <message>
        <source>live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>CONNECTION LOST</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>GAP since %1</source>
        <translation>自 %1 起有缺口</translation>
    </message>
    <message numerus="yes">
        <source>%n locks</source>
        <translation>
            <numerusform>%n 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>standard output: %1</source>
        <translation>标准输出：%1</translation>
    </message>
    <message>
        <source>mode</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>holder</source>
        <translation>持有者</translation>
    </message>
    <message numerus="yes">
        <source>no token (%1 elements)</source>
        <translation>
            <numerusform>没有令牌（%1 个元素）</numerusform>
        </translation>
    </message>
    <message>
        <source>free</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>fence</source>
        <translation>防护令牌</translation>
    </message>
    <message>
        <source>waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>beside</source>
        <translation>旁边的键</translation>
    </message>
    <message>
        <source>PATTERN</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>LOCKS SEEN</source>
        <translation>发现的锁</translation>
    </message>
    <message>
        <source>CONFIDENCE</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>NO TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>EXAMPLE</source>
        <translation>示例</translation>
    </message>
    <message numerus="yes">
        <source>complete: %1 of %2 keys scanned, %3 read, in %4</source>
        <translation>
            <numerusform>已完成：扫描了 %1 / %2 个键，读取 %3 个，用时 %4</numerusform>
        </translation>
    </message>
    <message>
        <source>FROM</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>KEYS</source>
        <translation>键</translation>
    </message>
    <message>
        <source>built in</source>
        <translation>内置</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>是</translation>
    </message>
    <message>
        <source>no</source>
        <translation>否</translation>
    </message>
    <message>
        <source>MATCHES</source>
        <translation>是否匹配</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>unfinished</source>
        <translation>未完成</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>编号</translation>
    </message>
    <message>
        <source>TIME</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>WHO</source>
        <translation>操作员</translation>
    </message>
    <message>
        <source>SERVER/DB</source>
        <translation>服务器/库</translation>
    </message>
    <message>
        <source>ACTION</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>OUTCOME</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>REASON</source>
        <translation>原因</translation>
    </message>
    <message numerus="yes">
        <source>%1 entries written to %2</source>
        <translation>
            <numerusform>已将 %1 个条目写入 %2</numerusform>
        </translation>
    </message>
    <message>
        <source>no entries (%1)</source>
        <translation>没有条目（%1）</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>nothing was done</source>
        <translation>未执行任何操作</translation>
    </message>
    <message>
        <source>RHYTHM</source>
        <translation>续期节奏</translation>
    </message>
    <message>
        <source>WAITERS</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>SCORE</source>
        <translation>分数</translation>
    </message>
    <message>
        <source>split</source>
        <translation>分裂</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 masters up</source>
        <translation>
            <numerusform>%2 个主节点中 %1 个在线</numerusform>
        </translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>left alone: %1</source>
        <translation>未更改：%1</translation>
    </message>
    <message>
        <source>PRODUCTION: </source>
        <translation>【生产环境】</translation>
    </message>
    <message>
        <source>%1 s  %2 sections  %3/s  wait p99 %4 ms  %5 waiting  %6 violations</source>
        <translation>%1 秒  进入临界区 %2 次  %3/秒  等待 p99 %4 毫秒  %5 个等待者  %6 次违规</translation>
    </message>
    <message>
        <source>no violation
</source>
        <translation>没有违规
</translation>
    </message>
    <message>
        <source>Strategies:</source>
        <translation>策略：</translation>
    </message>
    <message>
        <source>guarantees: %1</source>
        <translation>保证：%1</translation>
    </message>
    <message>
        <source>does not: %1</source>
        <translation>不能：%1</translation>
    </message>
    <message>
        <source>Faults:</source>
        <translation>故障：</translation>
    </message>
    <message>
        <source>state</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>投票</translation>
    </message>
    <message>
        <source>not run</source>
        <translation>未运行</translation>
    </message>
    <message>
        <source>held</source>
        <translation>守住</translation>
    </message>
    <message numerus="yes">
        <source>VIOLATED in %1 of %2 runs</source>
        <translation>
            <numerusform>%2 次运行中有 %1 次出现违规</numerusform>
        </translation>
    </message>
    <message>
        <source>strategy</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>sections/s</source>
        <translation>临界区/秒</translation>
    </message>
    <message>
        <source>acquire p99 ms</source>
        <translation>加锁 p99（毫秒）</translation>
    </message>
    <message>
        <source>attempts/section</source>
        <translation>尝试/临界区</translation>
    </message>
    <message>
        <source>fairness</source>
        <translation>公平性</translation>
    </message>
    <message>
        <source>verdict</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>run %1 of %2: %3</source>
        <translation>第 %1 次运行（共 %2 次）：%3</translation>
    </message>
    <message>
        <source>NAME</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>ENVIRONMENT</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>PASSWORD</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>SERVER</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>(cannot be restored: %1)</source>
        <translation>（无法恢复：%1）</translation>
    </message>
    <message>
        <source>--since is later than --until</source>
        <translation>--since 晚于 --until</translation>
    </message>
    <message>
        <source>Type yes: </source>
        <translation>请输入 yes：</translation>
    </message>
    <message>
        <source>Type the last four characters of the fingerprint %1: </source>
        <translation>请输入指纹 %1 的最后四个字符：</translation>
    </message>
    <message>
        <source>WHY IT MAY BE NONE</source>
        <translation>可能不是锁的原因</translation>
    </message>
    <message>
        <source>  and holder %1</source>
        <translation>  以及持有者 %1</translation>
    </message>
    <message>
        <source>  and %1 more holders</source>
        <translation>  以及另外 %1 个持有者</translation>
    </message>
    <message>
        <source>doubt</source>
        <translation>疑点</translation>
    </message>
    <message>
        <source>holders</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>together</source>
        <translation>同属一锁</translation>
    </message>
    <message>
        <source>unknown option %1</source>
        <translation>未知选项 %1</translation>
    </message>
    <message>
        <source>unknown option %1; did you mean --%2?</source>
        <translation>未知选项 %1；您是否想输入 --%2？</translation>
    </message>
    <message>
        <source>unknown command &apos;%1&apos;; did you mean %2?</source>
        <translation>未知命令“%1”；您是否想输入 %2？</translation>
    </message>
    <message>
        <source>%1 has no option --%2; did you mean --%3?</source>
        <translation>%1 不支持选项 --%2；您是否想输入 --%3？</translation>
    </message>
    <message>
        <source>Servers and lock libraries</source>
        <translation>服务器与锁组件</translation>
    </message>
    <message>
        <source>Usage: lockscope-cli COMMAND [OPTIONS]</source>
        <translation>用法：lockscope-cli COMMAND [OPTIONS]</translation>
    </message>
    <message>
        <source>Usage: lockscope-cli %1 [OPTIONS] %2</source>
        <translation>用法：lockscope-cli %1 [OPTIONS] %2</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>选项</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>示例</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is unknown; did you mean %2?</source>
        <translation>无法识别“%1”；您是否想输入 %2？</translation>
    </message>
    <message>
        <source>held by %1</source>
        <translation>由 %1 持有</translation>
    </message>
    <message>
        <source>without TTL</source>
        <translation>没有 TTL</translation>
    </message>
    <message>
        <source>stuck?</source>
        <translation>卡住？</translation>
    </message>
    <message>
        <source>token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <translation>%1，持续 %2</translation>
    </message>
    <message>
        <source>Alive?</source>
        <translation>存活？</translation>
    </message>
    <message>
        <source>in %1, unless it is renewed</source>
        <translation>%1后（除非续期）</translation>
    </message>
    <message>
        <source>Held since</source>
        <translation>开始持有</translation>
    </message>
    <message>
        <source>Master</source>
        <translation>主节点</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>HOLDER</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>NAMES</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>LOCKS</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>end of the recording</source>
        <translation>录制结束</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>[%1] Esc all   </source>
        <translation>[%1] Esc 全部   </translation>
    </message>
    <message>
        <source>Space pause</source>
        <translation>空格 暂停</translation>
    </message>
    <message>
        <source>. next</source>
        <translation>. 下一个</translation>
    </message>
    <message>
        <source>+ - speed</source>
        <translation>+ - 速度</translation>
    </message>
    <message>
        <source>/ filter</source>
        <translation>/ 筛选</translation>
    </message>
    <message>
        <source>? help</source>
        <translation>? 帮助</translation>
    </message>
    <message>
        <source>q quit</source>
        <translation>q 退出</translation>
    </message>
    <message>
        <source>r release</source>
        <translation>r 释放</translation>
    </message>
    <message>
        <source>! stuck</source>
        <translation>! 卡住</translation>
    </message>
    <message>
        <source>s sort</source>
        <translation>s 排序</translation>
    </message>
    <message>
        <source>g groups</source>
        <translation>g 分组</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Esc back</source>
        <translation>Esc 返回</translation>
    </message>
    <message>
        <source>written to %1</source>
        <translation>已写入 %1</translation>
    </message>
    <message>
        <source>ENDED</source>
        <translation>结束方式</translation>
    </message>
    <message>
        <source>HOLDS</source>
        <translation>次数</translation>
    </message>
    <message>
        <source>IN ALL</source>
        <translation>合计</translation>
    </message>
    <message>
        <source>LONGEST</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>EXPIRED</source>
        <translation>过期</translation>
    </message>
    <message>
        <source>BY FORCE</source>
        <translation>强制</translation>
    </message>
    <message>
        <source>nothing was recorded at that time</source>
        <translation>该时间点没有录制数据</translation>
    </message>
    <message>
        <source>metrics at %1</source>
        <translation>指标位于 %1</translation>
    </message>
    <message>
        <source>recording to %1</source>
        <translation>正在录制到 %1</translation>
    </message>
    <message>
        <source> (lockscope-cli audit lists the entries)</source>
        <translation>（可用 lockscope-cli audit 列出条目）</translation>
    </message>
    <message>
        <source>see %1</source>
        <translation>见 %1</translation>
    </message>
    <message>
        <source>held for</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>alive?</source>
        <translation>存活？</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>待定</translation>
    </message>
    <message>
        <source>FIRING</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>已恢复</translation>
    </message>
    <message>
        <source>CANNOT TELL</source>
        <translation>无法判断</translation>
    </message>
    <message>
        <source>info</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>look: </source>
        <translation>查看： </translation>
    </message>
    <message>
        <source>mend: </source>
        <translation>处理： </translation>
    </message>
    <message>
        <source>silenced until %1: </source>
        <translation>静默至 %1： </translation>
    </message>
    <message>
        <source>for another %1</source>
        <translation>还剩 %1</translation>
    </message>
    <message>
        <source>acquire a lock, or hold one while a command runs</source>
        <translation>获取锁，或在命令运行期间持有锁</translation>
    </message>
    <message>
        <source>TTL of the lock (default: 30s; Redlock: 8s)</source>
        <translation>锁的 TTL（默认：30s；Redlock：8s）</translation>
    </message>
    <message>
        <source>the command after -- is not valid UTF-8</source>
        <translation>-- 之后的命令不是有效的 UTF-8</translation>
    </message>
    <message>
        <source>show current alerts, check rules, and manage silences</source>
        <translation>显示当前告警、检查告警规则并管理静默规则</translation>
    </message>
    <message>
        <source>show firing, pending and recently resolved alerts</source>
        <translation>显示正在触发、待触发和最近恢复的告警</translation>
    </message>
    <message>
        <source>check alerts.conf for errors</source>
        <translation>检查 alerts.conf 中的错误</translation>
    </message>
    <message>
        <source>silence alerts for these locks for two hours</source>
        <translation>将这些锁的告警静默两小时</translation>
    </message>
    <message>
        <source>check the rules for errors</source>
        <translation>检查规则中的错误</translation>
    </message>
    <message>
        <source>evaluate the rules against a recording instead of the server</source>
        <translation>使用录制数据（而非服务器）评估规则</translation>
    </message>
    <message>
        <source>--test-hook cannot be combined with --check, --rehearse or silence</source>
        <translation>--test-hook 不能与 --check、--rehearse 或 silence 同时使用</translation>
    </message>
    <message>
        <source>%1: no such file</source>
        <translation>%1：文件不存在</translation>
    </message>
    <message>
        <source>No alerts for %1 as of %2.</source>
        <translation>截至 %2，%1 没有告警。</translation>
    </message>
    <message>
        <source>alert rules file (default: alerts.conf in the configuration folder)</source>
        <translation>告警规则文件（默认：配置目录中的 alerts.conf）</translation>
    </message>
    <message>
        <source>joined: </source>
        <translation>新加入：</translation>
    </message>
    <message>
        <source>trace: </source>
        <translation>追踪：</translation>
    </message>
    <message>
        <source>delivered</source>
        <translation>已送达</translation>
    </message>
    <message>
        <source>ask the holder of a lock to release it</source>
        <translation>请求锁的持有者释放锁</translation>
    </message>
    <message>
        <source>how long to wait for the holder to release the lock</source>
        <translation>等待持有者释放锁的时长</translation>
    </message>
    <message>
        <source>The holder has released the lock.</source>
        <translation>持有者已释放锁。</translation>
    </message>
    <message>
        <source>(for entry %1)</source>
        <translation>（对应条目 %1）</translation>
    </message>
    <message>
        <source>(restored by entry %1)</source>
        <translation>（已恢复，见条目 %1）</translation>
    </message>
    <message numerus="yes">
        <source>BROKEN: %1 (%2); the preceding %3 rows are intact</source>
        <translation>
            <numerusform>已损坏：%1（%2）；之前的 %3 行完好</numerusform>
        </translation>
    </message>
    <message>
        <source>list, verify or export the audit log</source>
        <translation>列出、校验或导出审计日志</translation>
    </message>
    <message>
        <source>show who released which lock, and why</source>
        <translation>显示谁释放了哪个锁以及原因</translation>
    </message>
    <message>
        <source>check whether the log has been altered</source>
        <translation>检查日志是否被篡改</translation>
    </message>
    <message>
        <source>start time, such as 2h, 7d, 2026-03-01 or 2026-03-01T12:00:00Z</source>
        <translation>开始时间，例如 2h、7d、2026-03-01 或 2026-03-01T12:00:00Z</translation>
    </message>
    <message>
        <source>end time</source>
        <translation>结束时间</translation>
    </message>
    <message>
        <source>export the entries to FILE.csv or FILE.json</source>
        <translation>将条目导出到 FILE.csv 或 FILE.json</translation>
    </message>
    <message>
        <source>expected FILE.csv or FILE.json</source>
        <translation>应为 FILE.csv 或 FILE.json</translation>
    </message>
    <message>
        <source>--verify and --export cannot be used together</source>
        <translation>--verify 和 --export 不能同时使用</translation>
    </message>
    <message>
        <source>NO REPLY: the data is %1 old</source>
        <translation>无响应：当前显示的是 %1前的数据</translation>
    </message>
    <message>
        <source>show only possibly stuck locks</source>
        <translation>仅显示可能卡住的锁</translation>
    </message>
    <message>
        <source>change the sort column or direction</source>
        <translation>更改排序列或排序方向</translation>
    </message>
    <message>
        <source>freeze or unfreeze the rows</source>
        <translation>冻结或解冻列表</translation>
    </message>
    <message>
        <source>pause or resume</source>
        <translation>暂停或继续</translation>
    </message>
    <message>
        <source>skip to the next change</source>
        <translation>跳到下一次变更</translation>
    </message>
    <message>
        <source>double or halve the speed</source>
        <translation>速度加倍或减半</translation>
    </message>
    <message>
        <source>redraw the screen</source>
        <translation>重绘屏幕</translation>
    </message>
    <message>
        <source>quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>the lock is no longer held</source>
        <translation>该锁已不再被持有</translation>
    </message>
    <message>
        <source>the lock is not held at this time</source>
        <translation>该锁当前未被持有</translation>
    </message>
    <message>
        <source>at most %1, based on the timestamp in the token</source>
        <translation>最多 %1（根据令牌中的时间戳推算）</translation>
    </message>
    <message>
        <source>never: the lock has no TTL</source>
        <translation>永不过期：该锁没有 TTL</translation>
    </message>
    <message>
        <source>Release it anyway? Type yes: </source>
        <translation>仍要释放它吗？请输入 yes：</translation>
    </message>
    <message>
        <source>the key was already specified as an argument</source>
        <translation>已通过参数指定了键</translation>
    </message>
    <message>
        <source>pass the address with --uri, before or after the command</source>
        <translation>请用 --uri 指定地址，放在命令之前或之后均可</translation>
    </message>
    <message>
        <source>no command was given</source>
        <translation>未指定命令</translation>
    </message>
    <message>
        <source>list the names that --connection accepts</source>
        <translation>列出 --connection 可用的名称</translation>
    </message>
    <message>
        <source>This database has no keys. Try another database: redis://HOST/1</source>
        <translation>此数据库中没有键。请尝试其他数据库：redis://HOST/1</translation>
    </message>
    <message>
        <source>explore an unfamiliar server</source>
        <translation>了解不熟悉的服务器</translation>
    </message>
    <message>
        <source>check whether the deployment is safe for locks</source>
        <translation>检查此部署用作锁服务是否安全</translation>
    </message>
    <message>
        <source>show every finding and its fix</source>
        <translation>显示所有检查结果及其修复方法</translation>
    </message>
    <message>
        <source>completed %1 of %2 checks</source>
        <translation>已完成 %1 项检查，共 %2 项</translation>
    </message>
    <message>
        <source>extend a lock using its token</source>
        <translation>使用令牌延长锁的有效期</translation>
    </message>
    <message>
        <source>read the token from standard input</source>
        <translation>从标准输入读取令牌</translation>
    </message>
    <message>
        <source>no key on this server matches %1</source>
        <translation>此服务器上没有匹配 %1 的键</translation>
    </message>
    <message>
        <source>always treat this key as a lock</source>
        <translation>始终将此键视为锁</translation>
    </message>
    <message>
        <source>check this families file for errors</source>
        <translation>检查此锁组件定义文件是否有误</translation>
    </message>
    <message>
        <source>usage: --mark KEY lock|none|forget</source>
        <translation>用法：--mark KEY lock|none|forget</translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 families declared, no errors</source>
        <translation>
            <numerusform>%1：声明了 %2 个锁组件，没有错误</numerusform>
        </translation>
    </message>
    <message>
        <source>force-release another client&apos;s locks</source>
        <translation>强制释放其他客户端的锁</translation>
    </message>
    <message>
        <source>release regardless of the holder</source>
        <translation>无论持有者是谁，一律释放</translation>
    </message>
    <message>
        <source>incident ticket, recorded in the audit log</source>
        <translation>故障工单，将记入审计日志</translation>
    </message>
    <message>
        <source>--act %1 does not accept --ttl</source>
        <translation>--act %1 不接受 --ttl</translation>
    </message>
    <message>
        <source>--new-token requires --act hand-back</source>
        <translation>--new-token 需要 --act hand-back</translation>
    </message>
    <message>
        <source>--client requires --act kill-connection</source>
        <translation>--client 需要 --act kill-connection</translation>
    </message>
    <message>
        <source>--act %1 requires a single KEY</source>
        <translation>--act %1 需要指定单个 KEY</translation>
    </message>
    <message>
        <source>--expect-token and --any-token cannot be used together</source>
        <translation>--expect-token 与 --any-token 不能同时使用</translation>
    </message>
    <message>
        <source>--possible requires --match</source>
        <translation>--possible 需要 --match</translation>
    </message>
    <message>
        <source>without --dry-run, this command would be refused: %1</source>
        <translation>如果不加 --dry-run，此命令会被拒绝：%1</translation>
    </message>
    <message>
        <source>Inspect locks</source>
        <translation>查看锁</translation>
    </message>
    <message>
        <source>History and alerts</source>
        <translation>历史和告警</translation>
    </message>
    <message>
        <source>Your own locks</source>
        <translation>您自己的锁</translation>
    </message>
    <message>
        <source>Other clients&apos; locks</source>
        <translation>其他客户端的锁</translation>
    </message>
    <message>
        <source>lockscope-cli shows who holds each distributed lock in Redis, and safely releases stuck locks.</source>
        <translation>lockscope-cli 显示 Redis 中每个分布式锁的持有者，并安全地释放卡住的锁。</translation>
    </message>
    <message>
        <source>Quick start</source>
        <translation>快速入门</translation>
    </message>
    <message>
        <source>list the locks on the local server</source>
        <translation>列出本地服务器上的锁</translation>
    </message>
    <message>
        <source>list the locks on another server</source>
        <translation>列出其他服务器上的锁</translation>
    </message>
    <message>
        <source>show all commands</source>
        <translation>显示所有命令</translation>
    </message>
    <message>
        <source>Global options</source>
        <translation>全局选项</translation>
    </message>
    <message>
        <source>TIME is a duration such as 250ms, 90s, 5m or 2h.</source>
        <translation>TIME 表示时长，例如 250ms、90s、5m 或 2h。</translation>
    </message>
    <message>
        <source>Exit status: 0 success; 1 lock not acquired, not held or lost; 2 usage error; 3 connection failed or request refused; 4 stress test found a violation; 5 serious finding; 130 interrupted.</source>
        <translation>退出码：0 成功；1 未获取到锁、未持有锁或锁已丢失；2 用法错误；3 连接失败或请求被拒绝；4 压力测试发现违规；5 发现严重问题；130 被中断。</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>start time, such as 03:12, 2h, 7d or 2026-03-01T12:00:00Z</source>
        <translation>开始时间，例如 03:12、2h、7d 或 2026-03-01T12:00:00Z</translation>
    </message>
    <message>
        <source>export the selected part of the recording to a file</source>
        <translation>将录制数据中选定的部分导出到文件</translation>
    </message>
    <message>
        <source>--hide-names requires --out</source>
        <translation>--hide-names 需要 --out</translation>
    </message>
    <message>
        <source>LOST</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>Test alert from Lockscope</source>
        <translation>来自 Lockscope 的测试告警</translation>
    </message>
    <message>
        <source>hook %1: the %2 test alert was delivered</source>
        <translation>钩子 %1：%2 测试告警已送达</translation>
    </message>
    <message>
        <source>Possible locks:</source>
        <translation>疑似锁：</translation>
    </message>
    <message>
        <source>there were no keys to scan</source>
        <translation>没有可扫描的键</translation>
    </message>
    <message>
        <source>list the current locks</source>
        <translation>列出当前的锁</translation>
    </message>
    <message>
        <source>list locks that expire within five minutes, oldest first</source>
        <translation>列出将在五分钟内过期的锁，持有时间最长的排在最前</translation>
    </message>
    <message>
        <source>--at and --duration cannot be used together</source>
        <translation>--at 和 --duration 不能同时使用</translation>
    </message>
    <message>
        <source>--columns applies only to the table; --json always includes all fields</source>
        <translation>--columns 仅适用于表格；--json 始终包含所有字段</translation>
    </message>
    <message>
        <source>the last renewal failed: %1</source>
        <translation>最后一次续期失败：%1</translation>
    </message>
    <message>
        <source>the server did not reply to the last renewal in time</source>
        <translation>服务器未及时响应最后一次续期</translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1 so far, %2 of about %3 keys scanned</source>
        <translation>
            <numerusform>结果不完整：目前找到 %1，已扫描 %2 个键（共约 %3 个）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, complete: %2 keys scanned in %3</source>
        <translation>
            <numerusform>%1，扫描完成：共扫描 %2 个键，用时 %3</numerusform>
        </translation>
    </message>
    <message>
        <source>expected a port, such as 9717 or 0.0.0.0:9717</source>
        <translation>应为端口，例如 9717 或 0.0.0.0:9717</translation>
    </message>
    <message>
        <source>expected a duration such as 250ms, 90s, 5m or 2h, up to %1</source>
        <translation>应为 250ms、90s、5m 或 2h 这样的时长，最长 %1</translation>
    </message>
    <message>
        <source>expected a whole number from %1 to %2</source>
        <translation>应为 %1 到 %2 之间的整数</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is unknown. Valid values: %2</source>
        <translation>无法识别“%1”。有效值：%2</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is unknown; did you mean %2? Valid values: %3</source>
        <translation>无法识别“%1”；您是否想输入 %2？有效值：%3</translation>
    </message>
    <message>
        <source>record lock events for later analysis</source>
        <translation>录制锁事件以供日后分析</translation>
    </message>
    <message>
        <source>also evaluate alert rules and run the hooks in alerts.conf</source>
        <translation>同时评估告警规则并运行 alerts.conf 中的钩子</translation>
    </message>
    <message>
        <source>also serve Prometheus metrics at http://127.0.0.1:9717/metrics</source>
        <translation>同时在 http://127.0.0.1:9717/metrics 提供 Prometheus 指标</translation>
    </message>
    <message>
        <source>file to write (default: the connection&apos;s recording)</source>
        <translation>要写入的文件（默认：该连接的录制文件）</translation>
    </message>
    <message>
        <source>serve Prometheus metrics at /metrics on this port (default host: 127.0.0.1)</source>
        <translation>在此端口的 /metrics 路径提供 Prometheus 指标（默认主机：127.0.0.1）</translation>
    </message>
    <message>
        <source>evaluate alert rules while recording</source>
        <translation>录制时评估告警规则</translation>
    </message>
    <message>
        <source>--rules requires --alerts</source>
        <translation>--rules 需要 --alerts</translation>
    </message>
    <message>
        <source>--wait-for-port requires --metrics</source>
        <translation>--wait-for-port 需要 --metrics</translation>
    </message>
    <message>
        <source>the rules were reloaded</source>
        <translation>已重新加载规则</translation>
    </message>
    <message>
        <source>recording resumed</source>
        <translation>录制已恢复</translation>
    </message>
    <message>
        <source>release a lock using its token</source>
        <translation>使用令牌释放锁</translation>
    </message>
    <message>
        <source>also record the release in the audit log</source>
        <translation>同时将此次释放记入审计日志</translation>
    </message>
    <message>
        <source>the lock is now gone</source>
        <translation>该锁现已不存在</translation>
    </message>
    <message>
        <source>the lock is now held</source>
        <translation>该锁现已被持有</translation>
    </message>
    <message>
        <source>the lock is now held with token %1</source>
        <translation>该锁现已被持有，令牌为 %1</translation>
    </message>
    <message>
        <source>restored; remaining %1</source>
        <translation>已恢复；剩余 %1</translation>
    </message>
    <message>
        <source>left alone: the key exists and has a holder</source>
        <translation>未更改：键已存在且有持有者</translation>
    </message>
    <message>
        <source>%1: 1 lock. The holder is not notified and keeps running.</source>
        <translation>%1：1 个锁。持有者不会收到通知，并会继续运行。</translation>
    </message>
    <message>
        <source>%1: %2 locks. The holders are not notified and keep running.</source>
        <translation>%1：%2 个锁。持有者不会收到通知，并会继续运行。</translation>
    </message>
    <message>
        <source>Selected holders: %1.</source>
        <translation>已选择的持有者：%1。</translation>
    </message>
    <message>
        <source>selected holder %1</source>
        <translation>已选择的持有者 %1</translation>
    </message>
    <message>
        <source>the lock cannot be restored: %1</source>
        <translation>无法恢复该锁：%1</translation>
    </message>
    <message>
        <source>the key now exists</source>
        <translation>该键现已存在</translation>
    </message>
    <message>
        <source>the key does not exist</source>
        <translation>键不存在</translation>
    </message>
    <message numerus="yes">
        <source>left out: %n matching keys that may not be locks (use --possible to include them)</source>
        <translation>
            <numerusform>已排除：%n 个匹配但可能不是锁的键（使用 --possible 可包含这些键）</numerusform>
        </translation>
    </message>
    <message>
        <source>preview the restore</source>
        <translation>预览恢复操作</translation>
    </message>
    <message>
        <source>restore the previous value and remaining TTL</source>
        <translation>恢复原值和剩余 TTL</translation>
    </message>
    <message>
        <source>allow restoring on a different server or database</source>
        <translation>允许恢复到其他服务器或数据库</translation>
    </message>
    <message>
        <source>nothing was restored</source>
        <translation>没有恢复任何内容</translation>
    </message>
    <message>
        <source>insecure=true: the server&apos;s certificate is not verified, so traffic can be intercepted and modified</source>
        <translation>insecure=true：未验证服务器证书，流量可能被截获和篡改</translation>
    </message>
    <message>
        <source>--connection and --uri cannot be used together</source>
        <translation>--connection 与 --uri 不能同时使用</translation>
    </message>
    <message>
        <source>--enable-notifications and --listen %1 cannot be used together</source>
        <translation>--enable-notifications 和 --listen %1 不能同时使用</translation>
    </message>
    <message>
        <source>--enable-notifications changes the server&apos;s configuration, which --read-only does not allow: remove one of the two options</source>
        <translation>--enable-notifications 会更改服务器配置，而 --read-only 不允许更改：请去掉其中一个选项</translation>
    </message>
    <message>
        <source>use a saved connection instead of --uri: NAME or GROUP/NAME</source>
        <translation>使用已保存的连接代替 --uri：NAME 或 GROUP/NAME</translation>
    </message>
    <message>
        <source>read the password from the first line of a file</source>
        <translation>从文件的第一行读取密码</translation>
    </message>
    <message>
        <source>read the Sentinels&apos; password from this file</source>
        <translation>从此文件读取 Sentinel 的密码</translation>
    </message>
    <message>
        <source>how long to wait for the server (default: 5s)</source>
        <translation>等待服务器的时长（默认：5s）</translation>
    </message>
    <message>
        <source>print only results and errors</source>
        <translation>仅输出结果和错误</translation>
    </message>
    <message>
        <source>write a diagnostic log to standard error</source>
        <translation>将诊断日志写入标准错误</translation>
    </message>
    <message>
        <source>show this help, or help for a command</source>
        <translation>显示此帮助或某个命令的帮助</translation>
    </message>
    <message>
        <source>show the version</source>
        <translation>显示版本</translation>
    </message>
    <message>
        <source>databases, such as 0,3-5 or all (default: from the URI)</source>
        <translation>数据库，例如 0,3-5 或 all（默认：取自 URI）</translation>
    </message>
    <message>
        <source>database (default: from the URI)</source>
        <translation>数据库（默认：取自 URI）</translation>
    </message>
    <message>
        <source>read every candidate key instead of sampling large groups of similar keys</source>
        <translation>读取每个候选键，而不是对大量相似的键抽样</translation>
    </message>
    <message>
        <source>reason, recorded in the audit log</source>
        <translation>原因，将记入审计日志</translation>
    </message>
    <message>
        <source>--token and --token-file cannot be used together</source>
        <translation>--token 与 --token-file 不能同时使用</translation>
    </message>
    <message>
        <source>the token in %1 begins or ends with a space, which is treated as part of the token</source>
        <translation>%1 中的令牌以空格开头或结尾，该空格会被视为令牌的一部分</translation>
    </message>
    <message>
        <source>show what would be done without doing it</source>
        <translation>显示将要执行的操作，但不实际执行</translation>
    </message>
    <message>
        <source>do not ask for confirmation</source>
        <translation>跳过确认</translation>
    </message>
    <message>
        <source>unknown: %1</source>
        <translation>未知：%1</translation>
    </message>
    <message>
        <source>not a lock: marked manually</source>
        <translation>不是锁：手动标记</translation>
    </message>
    <message>
        <source>not a lock: no evidence found</source>
        <translation>不是锁：未发现依据</translation>
    </message>
    <message>
        <source>possible lock: listed only with --possible</source>
        <translation>疑似锁：仅在使用 --possible 时列出</translation>
    </message>
    <message>
        <source>no TTL: the lock will never expire</source>
        <translation>无 TTL：该锁永不过期</translation>
    </message>
    <message>
        <source>show the details of one lock</source>
        <translation>显示单个锁的详情</translation>
    </message>
    <message>
        <source>show the holder and expiry time</source>
        <translation>显示持有者和过期时间</translation>
    </message>
    <message>
        <source>write an incident note with the holder, evidence and actions</source>
        <translation>生成包含持有者、依据和操作的故障记录</translation>
    </message>
    <message>
        <source>print a Markdown incident note, including the lock&apos;s audit log entries</source>
        <translation>输出 Markdown 格式的故障记录，包括该锁的审计日志条目</translation>
    </message>
    <message>
        <source>--note and --json cannot be used together</source>
        <translation>--note 和 --json 不能同时使用</translation>
    </message>
    <message>
        <source>Dry run: nothing was saved.</source>
        <translation>试运行：未保存任何内容。</translation>
    </message>
    <message>
        <source>%1 is no longer silenced</source>
        <translation>%1 已取消静默</translation>
    </message>
    <message>
        <source>%1 attempts, %2 refused, %3 timeouts, %4 lost, %5 errors, %6 with unknown outcome
</source>
        <translation>%1 次尝试，%2 次被拒绝，%3 次超时，%4 次丢失，%5 个错误，%6 次结果未知
</translation>
    </message>
    <message numerus="yes">
        <source>fencing blocked %1 stale writes that would otherwise have succeeded
</source>
        <translation>
            <numerusform>防护令牌阻止了 %1 次陈旧写入（否则这些写入会成功）
</numerusform>
        </translation>
    </message>
    <message>
        <source>expected a duration or a range such as 5ms..20ms, up to %1</source>
        <translation>应为时长或 5ms..20ms 这样的范围，最长 %1</translation>
    </message>
    <message>
        <source>compare two strategies under the same load</source>
        <translation>在相同负载下比较两种策略</translation>
    </message>
    <message>
        <source>number of virtual clients (default: 16)</source>
        <translation>虚拟客户端数量（默认：16）</translation>
    </message>
    <message>
        <source>number of shared locks (default: 4)</source>
        <translation>共用的锁数量（默认：4）</translation>
    </message>
    <message>
        <source>stop after this many critical sections</source>
        <translation>临界区执行达到此次数后停止</translation>
    </message>
    <message>
        <source>number of client threads</source>
        <translation>客户端线程数</translation>
    </message>
    <message>
        <source>stop at the first violation</source>
        <translation>首次出现违规时停止</translation>
    </message>
    <message>
        <source>random seed; the same seed produces the same schedule</source>
        <translation>随机种子；种子相同，调度顺序也相同</translation>
    </message>
    <message>
        <source>expected a whole number of at least 1</source>
        <translation>应为不小于 1 的整数</translation>
    </message>
    <message>
        <source>locking strategy (default: set-nx)</source>
        <translation>加锁策略（默认：set-nx）</translation>
    </message>
    <message>
        <source>expected at least two strategies: A,B</source>
        <translation>应至少指定两种策略：A,B</translation>
    </message>
    <message>
        <source>TTL of each lock (default: 10s)</source>
        <translation>每个锁的 TTL（默认：10s）</translation>
    </message>
    <message>
        <source>how long a client waits for a lock (default: 10s)</source>
        <translation>客户端等待锁的时长（默认：10s）</translation>
    </message>
    <message>
        <source>write the report to FILE.json or FILE.html</source>
        <translation>将报告写入 FILE.json 或 FILE.html</translation>
    </message>
    <message>
        <source>expected FILE.json or FILE.html</source>
        <translation>应为 FILE.json 或 FILE.html</translation>
    </message>
    <message>
        <source>--repeats requires --compare</source>
        <translation>--repeats 需要 --compare</translation>
    </message>
    <message>
        <source>--compare and --%1 cannot be used together</source>
        <translation>--compare 和 --%1 不能同时使用</translation>
    </message>
    <message>
        <source>a comparison can be saved only as JSON: --out FILE.json</source>
        <translation>比较结果只能保存为 JSON：--out FILE.json</translation>
    </message>
    <message>
        <source>expected a filter such as &apos;holder:web-3 ttl&lt;5m&apos;</source>
        <translation>应为筛选条件，例如 &apos;holder:web-3 ttl&lt;5m&apos;</translation>
    </message>
    <message>
        <source>trace refused: %1 (%2)</source>
        <translation>追踪被拒绝：%1（%2）</translation>
    </message>
    <message>
        <source>find holders, waiters and locking bugs with MONITOR</source>
        <translation>使用 MONITOR 查找持有者、等待者和加锁缺陷</translation>
    </message>
    <message>
        <source>how long to run MONITOR (default: 10s; at most 5m)</source>
        <translation>MONITOR 的运行时长（默认：10s；最长 5m）</translation>
    </message>
    <message>
        <source>start without asking for confirmation</source>
        <translation>跳过确认，直接开始</translation>
    </message>
    <message>
        <source>--duration and --max-size apply to a live trace, not to --in</source>
        <translation>--duration 和 --max-size 适用于实时追踪，不适用于 --in</translation>
    </message>
    <message>
        <source>--names and --in cannot both read standard input</source>
        <translation>--names 和 --in 不能同时读取标准输入</translation>
    </message>
    <message>
        <source>Start the trace? [y/N] </source>
        <translation>开始追踪？[y/N] </translation>
    </message>
    <message>
        <source>the trace was not started</source>
        <translation>追踪未开始</translation>
    </message>
    <message>
        <source>wait until a lock is free, without acquiring it</source>
        <translation>等待锁空闲，但不获取锁</translation>
    </message>
    <message>
        <source>client tracking was refused: %1</source>
        <translation>客户端跟踪被拒绝：%1</translation>
    </message>
    <message>
        <source>the server sends keyspace events, but this user is not permitted to subscribe to them: %1</source>
        <translation>服务器会发送键空间事件，但此用户无权订阅这些事件：%1</translation>
    </message>
    <message>
        <source>this user is not permitted to subscribe to keyspace events: %1</source>
        <translation>此用户无权订阅键空间事件：%1</translation>
    </message>
    <message>
        <source>the server sends no keyspace events, and this user is not permitted to enable them: %1</source>
        <translation>服务器未发送键空间事件，且此用户无权启用这些事件：%1</translation>
    </message>
    <message>
        <source>the server sends no keyspace events: %1 (use --enable-notifications to enable them)</source>
        <translation>服务器不发送键空间事件：%1（使用 --enable-notifications 可启用）</translation>
    </message>
    <message>
        <source>the server is responding again</source>
        <translation>服务器已恢复响应</translation>
    </message>
    <message numerus="yes">
        <source>%1 events were dropped because the buffer was full</source>
        <translation>
            <numerusform>缓冲区已满，丢弃了 %1 个事件</numerusform>
        </translation>
    </message>
    <message>
        <source>replay a recording instead of watching a server</source>
        <translation>回放录制文件，而不是监视服务器</translation>
    </message>
    <message>
        <source>t trace</source>
        <translation>t 追踪</translation>
    </message>
    <message>
        <source>Measuring the server&apos;s traffic and free memory…</source>
        <translation>正在测量服务器的流量和可用内存…</translation>
    </message>
    <message>
        <source>Press y to start the trace.</source>
        <translation>按 y 开始追踪。</translation>
    </message>
    <message>
        <source>Tracing: %1 of %2 s</source>
        <translation>正在追踪：%1 / %2 秒</translation>
    </message>
    <message>
        <source>Up Down scroll</source>
        <translation>上下键 滚动</translation>
    </message>
    <message>
        <source>Esc cancel</source>
        <translation>Esc 取消</translation>
    </message>
    <message>
        <source>t trace again</source>
        <translation>t 再次追踪</translation>
    </message>
    <message>
        <source>+ - duration</source>
        <translation>+ - 时长</translation>
    </message>
    <message>
        <source>F force</source>
        <translation>F 强制</translation>
    </message>
    <message>
        <source>y start</source>
        <translation>y 开始</translation>
    </message>
    <message>
        <source>Trace of %1</source>
        <translation>%1 的追踪</translation>
    </message>
    <message>
        <source>Trace of all locks</source>
        <translation>所有锁的追踪结果</translation>
    </message>
    <message>
        <source>%1 of %2 holders (press Esc to change the selection)</source>
        <translation>已选 %1 个持有者，共 %2 个（按 Esc 更改选择）</translation>
    </message>
    <message>
        <source>Sort by (select the same column again to reverse)</source>
        <translation>排序依据（再次选择同一列可反向排序）</translation>
    </message>
    <message>
        <source>press any key to go back</source>
        <translation>按任意键返回</translation>
    </message>
    <message>
        <source>Enter sort   Esc back</source>
        <translation>Enter 排序   Esc 返回</translation>
    </message>
    <message>
        <source>real time</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>%1× speed</source>
        <translation>%1 倍速</translation>
    </message>
    <message>
        <source>%1 matching (total: %2)</source>
        <translation>%1 个匹配（总计：%2）</translation>
    </message>
    <message>
        <source>%1 possibly stuck (!)</source>
        <translation>%1 个可能卡住 (!)</translation>
    </message>
    <message>
        <source>HISTORY  %1</source>
        <translation>历史  %1</translation>
    </message>
    <message>
        <source>No locks appear to be stuck.</source>
        <translation>未发现卡住的锁。</translation>
    </message>
    <message>
        <source>No locks are held. New locks appear here.</source>
        <translation>当前没有被持有的锁。新的锁会显示在这里。</translation>
    </message>
    <message>
        <source>No locks match. Press Enter to look up the key &apos;%1&apos; on the server</source>
        <translation>没有匹配的锁。按 Enter 在服务器上查找键“%1”</translation>
    </message>
    <message>
        <source>Enter details</source>
        <translation>Enter 详情</translation>
    </message>
    <message>
        <source>The holder has changed, so nothing was released. The new holder is shown.</source>
        <translation>持有者已变更，因此未释放任何锁。现在显示的是新的持有者。</translation>
    </message>
    <message>
        <source>The lock is already gone. There is nothing to release.</source>
        <translation>该锁已不存在，无需释放。</translation>
    </message>
    <message>
        <source>Nothing was sent: the lock changed after you confirmed the action.</source>
        <translation>未发送任何命令：您确认操作后，锁已发生变化。</translation>
    </message>
    <message>
        <source>History is read-only: locks cannot be released here.</source>
        <translation>历史记录为只读，无法在此释放锁。</translation>
    </message>
    <message>
        <source>This connection is read-only. To release locks, run watch without --read-only.</source>
        <translation>此连接为只读。要释放锁，请去掉 --read-only 后重新运行 watch。</translation>
    </message>
    <message>
        <source>Done. Press Esc to go back.</source>
        <translation>已完成。按 Esc 返回。</translation>
    </message>
    <message>
        <source>Still reading the lock…</source>
        <translation>仍在读取锁…</translation>
    </message>
    <message>
        <source>Reason for the release (recorded in the audit log): </source>
        <translation>释放原因（将记入审计日志）： </translation>
    </message>
    <message>
        <source>PRODUCTION is read-only. Enable writes for one minute? Type yes: </source>
        <translation>生产环境为只读。是否启用写入（一分钟内有效）？请输入 yes：</translation>
    </message>
    <message>
        <source>Restore the lock with its previous value and remaining TTL? Type yes: </source>
        <translation>是否以原值和剩余 TTL 恢复该锁？请输入 yes： </translation>
    </message>
    <message>
        <source>Enabling writes…</source>
        <translation>正在启用写入…</translation>
    </message>
    <message>
        <source>Canceled. Nothing was changed.</source>
        <translation>已取消，未做任何更改。</translation>
    </message>
    <message>
        <source>the lock was not held at this time</source>
        <translation>该锁在这一时刻未被持有</translation>
    </message>
    <message>
        <source>u restore</source>
        <translation>u 恢复</translation>
    </message>
    <message>
        <source>find the key patterns used for locks</source>
        <translation>查找锁使用的键模式</translation>
    </message>
    <message>
        <source>write the result for each lock as CSV, or as JSON if the file name ends in .json</source>
        <translation>将每个锁的处理结果写入 CSV 文件；文件名以 .json 结尾时写为 JSON</translation>
    </message>
    <message>
        <source>%1 (use --deep to read these keys)</source>
        <translation>%1（使用 --deep 可读取这些键）</translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1 on this server, and possibly more on other servers; %2 keys scanned in %3</source>
        <translation>
            <numerusform>不完整：此服务器上有 %1，其他服务器上可能还有；已扫描 %2 个键，用时 %3</numerusform>
        </translation>
    </message>
    <message>
        <source>record the first N bytes (typically 8) of each token so that you can search for the token in application logs</source>
        <translation>记录每个令牌的前 N 个字节（通常为 8），以便在应用日志中搜索该令牌</translation>
    </message>
    <message>
        <source>%1. Recording continues, and metrics will be served when the port becomes available.</source>
        <translation>%1。录制将继续，端口可用后即开始提供指标。</translation>
    </message>
    <message>
        <source>not sent: the batch was stopped before it reached this lock</source>
        <translation>未发送：批量操作已停止，尚未处理到此锁</translation>
    </message>
    <message>
        <source>left alone: the lock would already have expired</source>
        <translation>未更改：该锁此时本应已过期</translation>
    </message>
    <message>
        <source>to undo: %1</source>
        <translation>如需撤销：%1</translation>
    </message>
    <message>
        <source>read the token from a file (use - for standard input)</source>
        <translation>从文件读取令牌（- 表示标准输入）</translation>
    </message>
    <message>
        <source>the scan is taking too long</source>
        <translation>扫描耗时过长</translation>
    </message>
    <message>
        <source>requires --uri sandbox:</source>
        <translation>需要 --uri sandbox:</translation>
    </message>
    <message>
        <source>%1 is used as a lock, but scans do not recognize it. To include this key in the lock list, run: %2</source>
        <translation>%1 被用作锁，但扫描无法识别。要将此键加入锁列表，请运行：%2</translation>
    </message>
    <message>
        <source>print events for one minute, then save the locks that are still held</source>
        <translation>持续输出事件一分钟，然后保存仍被持有的锁</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>duration of the silence (in seconds if no unit is given); 0 removes the silence</source>
        <translation>静默时长（不带单位时以秒计）；0 表示取消静默</translation>
    </message>
    <message>
        <source>%1 has no errors (enabled rules: %2, hooks: %3)</source>
        <translation>%1 没有错误（启用的规则：%2，钩子：%3）</translation>
    </message>
    <message>
        <source>exit with code 1 if the same holder still has the lock</source>
        <translation>如果锁仍由同一持有者持有，则退出码为 1</translation>
    </message>
    <message>
        <source>(no client acquired the lock within %1)</source>
        <translation>（%1内没有客户端获取该锁）</translation>
    </message>
    <message>
        <source>verify the hash chain; exit with code 1 if the chain is broken</source>
        <translation>校验哈希链；链断裂时退出码为 1</translation>
    </message>
    <message>
        <source>no entries match because %1 is empty</source>
        <translation>%1 为空，因此没有匹配的条目</translation>
    </message>
    <message>
        <source>possible</source>
        <translation>疑似锁</translation>
    </message>
    <message>
        <source>unconfirmed</source>
        <translation>未确认</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>未达到多数</translation>
    </message>
    <message>
        <source>LIBRARY</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>HELD FOR</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>SUSPICION</source>
        <translation>疑点</translation>
    </message>
    <message>
        <source>live (client tracking): releases and expirations are inferred</source>
        <translation>实时（客户端跟踪）：释放和过期事件为推断结果</translation>
    </message>
    <message>
        <source>select or deselect this lock</source>
        <translation>选中或取消选中此锁</translation>
    </message>
    <message>
        <source>select or deselect all locks that match the filter</source>
        <translation>全选或全不选符合筛选条件的锁</translation>
    </message>
    <message>
        <source>release the next batch, using the same reason</source>
        <translation>释放下一批锁，沿用相同的原因</translation>
    </message>
    <message>
        <source>undo the last force-release by restoring its locks</source>
        <translation>撤销上次强制释放，恢复相应的锁</translation>
    </message>
    <message>
        <source>move back or forward ten seconds (use &lt; and &gt; to move one minute)</source>
        <translation>后退或前进十秒（用 &lt; 和 &gt; 可后退或前进一分钟）</translation>
    </message>
    <message>
        <source>go back, clear the selection, or clear the filter</source>
        <translation>返回、取消选择或清除筛选</translation>
    </message>
    <message>
        <source>possibly stuck; press Enter to see why</source>
        <translation>可能卡住；按 Enter 查看原因</translation>
    </message>
    <message>
        <source>inferred: the server did not report how the hold ended</source>
        <translation>推断结果：服务器未报告此次持锁是如何结束的</translation>
    </message>
    <message>
        <source>%1 of %2 holders (Tab: next, Space: select, a: select all or none)</source>
        <translation>已选 %1 个持有者，共 %2 个（Tab 下一个，空格选择，a 全选或全不选）</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>more than %1 (the lock was already held when Lockscope started watching)</source>
        <translation>超过 %1（Lockscope 开始监视时该锁已被持有）</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>Permissions</source>
        <translation>权限</translation>
    </message>
    <message>
        <source>At most %1 locks can be selected. Narrow the list with the filter first.</source>
        <translation>最多可选中 %1 个锁。请先用筛选缩小范围。</translation>
    </message>
    <message>
        <source>There is no force-release to undo.</source>
        <translation>没有可撤销的强制释放。</translation>
    </message>
    <message>
        <source>r release %1 selected</source>
        <translation>r 释放选中的 %1 个</translation>
    </message>
    <message>
        <source>x select</source>
        <translation>x 选择</translation>
    </message>
    <message>
        <source>a all</source>
        <translation>a 全选</translation>
    </message>
    <message>
        <source>Esc deselect</source>
        <translation>Esc 取消选择</translation>
    </message>
    <message numerus="yes">
        <source>PAUSED, %1 changes pending (press Space to resume)</source>
        <translation>
            <numerusform>已暂停，%1 个变更待显示（按空格继续）</numerusform>
        </translation>
    </message>
    <message>
        <source>No locks match yet. The scan is still in progress</source>
        <translation>暂无匹配的锁。扫描仍在进行</translation>
    </message>
    <message>
        <source>This connection is read-only. To release locks, turn off read_only for the saved connection, and run watch without --read-only.</source>
        <translation>此连接为只读。要释放锁，请关闭已保存连接的 read_only 设置，并去掉 --read-only 后重新运行 watch。</translation>
    </message>
    <message>
        <source>None of these locks can be released.</source>
        <translation>这些锁均无法释放。</translation>
    </message>
    <message numerus="yes">
        <source>Restore %n locks with their previous values and remaining TTLs? Type yes: </source>
        <translation>
            <numerusform>按原值和剩余 TTL 恢复 %n 个锁？请输入 yes：</numerusform>
        </translation>
    </message>
    <message>
        <source>undo the force-release: %1</source>
        <translation>撤销强制释放：%1</translation>
    </message>
    <message>
        <source>Canceled because you did not type %1.</source>
        <translation>已取消，因为输入的不是 %1。</translation>
    </message>
    <message>
        <source>n next batch</source>
        <translation>n 下一批</translation>
    </message>
    <message>
        <source>Force-release on %1</source>
        <translation>在 %1 上强制释放</translation>
    </message>
    <message>
        <source>… more below (Down, PgDn)</source>
        <translation>… 下方还有更多（Down、PgDn）</translation>
    </message>
    <message numerus="yes">
        <source>The safety limit is %n locks per action (maximum-locks-per-act).</source>
        <translation>
            <numerusform>安全上限为每次操作 %n 个锁（maximum-locks-per-act）。</numerusform>
        </translation>
    </message>
    <message>
        <source>Batch</source>
        <translation>批次</translation>
    </message>
    <message>
        <source>This batch covers %1 of the %2 selected locks (%3 remaining).</source>
        <translation>本批包含所选 %2 个锁中的 %1 个（剩余 %3 个）。</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message numerus="yes">
        <source>Released %1 of %2 locks.</source>
        <translation>
            <numerusform>已释放 %1 个锁，共 %2 个。</numerusform>
        </translation>
    </message>
    <message>
        <source>The server&apos;s current load makes a trace risky. Press F to trace anyway.</source>
        <translation>服务器当前负载较高，追踪有风险。如仍要追踪，请按 F。</translation>
    </message>
    <message>
        <source>the password for %1 is stored in the desktop keychain, which lockscope-cli does not read. Configure a password command (such as secret-tool or pass) instead. Password commands work in both the CLI and the Lockscope window</source>
        <translation>%1 的密码保存在桌面密钥环中，lockscope-cli 不读取密钥环。请改为配置密码命令（如 secret-tool 或 pass）。命令行和 Lockscope 窗口都支持密码命令</translation>
    </message>
    <message>
        <source>NOT TESTED</source>
        <translation>未测试</translation>
    </message>
    <message numerus="yes">
        <source>each value is the mean of %1 interleaved runs, with a 95% confidence interval (Student&apos;s t); seeds start at %2
</source>
        <translation>
            <numerusform>每个值为 %1 次交替运行的均值，附 95% 置信区间（t 分布）；种子从 %2 开始
</numerusform>
        </translation>
    </message>
    <message>
        <source>passwords were not imported, so you will be prompted for them. Delete the export file when you no longer need it</source>
        <translation>未导入密码，连接时会提示输入。不再需要导出文件时请将其删除</translation>
    </message>
    <message numerus="yes">
        <source>imported from %1: %2 connections saved, %3 already present, %4 unusable</source>
        <translation>
            <numerusform>已从 %1 导入：保存 %2 个连接，%3 个已存在，%4 个无法使用</numerusform>
        </translation>
    </message>
    <message>
        <source>export the connections without passwords, to share them with a colleague</source>
        <translation>导出连接（不含密码），以便分享给同事</translation>
    </message>
    <message>
        <source>search every database, but only for keys that match a pattern</source>
        <translation>搜索所有数据库，但只查找与指定模式匹配的键</translation>
    </message>
    <message>
        <source>for cron jobs: print one line per finding, and exit with code 5 if any finding is serious</source>
        <translation>用于 cron 任务：每个问题输出一行；有严重问题时以退出码 5 退出</translation>
    </message>
    <message>
        <source>set the lock to expire five minutes from now, using the token saved by the acquire command</source>
        <translation>使用 acquire 命令保存的令牌，将锁设为五分钟后过期</translation>
    </message>
    <message>
        <source>check your families file for errors</source>
        <translation>检查锁组件定义文件是否有错误</translation>
    </message>
    <message>
        <source>release all locks held by a failed host</source>
        <translation>释放故障主机持有的所有锁</translation>
    </message>
    <message>
        <source>action to perform: release (default), shorten, add-ttl, take-over, hand-back or kill-connection; see also --ttl</source>
        <translation>要执行的操作：release（默认）、shorten、add-ttl、take-over、hand-back 或 kill-connection；另见 --ttl</translation>
    </message>
    <message>
        <source>new TTL, for actions that set one</source>
        <translation>新的 TTL，用于需要设置 TTL 的操作</translation>
    </message>
    <message>
        <source>watch demo locks on a temporary local server</source>
        <translation>在临时的本地服务器上监视演示锁</translation>
    </message>
    <message>
        <source>--holder can match part of a token only if the recording was made with the --token-prefix option</source>
        <translation>只有在录制时使用了 --token-prefix 选项，--holder 才能匹配部分令牌</translation>
    </message>
    <message>
        <source>show the history of one lock since 03:00</source>
        <translation>显示某个锁自 03:00 以来的历史</translation>
    </message>
    <message>
        <source>export the last hour of history to attach to a ticket</source>
        <translation>导出最近一小时的历史，以便附到工单中</translation>
    </message>
    <message>
        <source>cannot determine who force-released the locks: %1</source>
        <translation>无法确定是谁强制释放了锁：%1</translation>
    </message>
    <message>
        <source>list only possibly stuck locks and the evidence for each, starting with the most suspicious</source>
        <translation>仅列出可能卡住的锁及判断依据，最可疑的排在最前</translation>
    </message>
    <message>
        <source>--in requires --at to select a time within the recording</source>
        <translation>使用 --in 时，必须用 --at 指定录制文件中的时间点</translation>
    </message>
    <message>
        <source>the lock was lost while the command was running; sending SIGTERM now and SIGKILL in five seconds</source>
        <translation>命令运行期间锁已丢失；现在发送 SIGTERM，五秒后发送 SIGKILL</translation>
    </message>
    <message>
        <source>the lock was not released and will expire in %1</source>
        <translation>锁未释放，将在 %1后过期</translation>
    </message>
    <message>
        <source>maximum size of the recording in MiB; the oldest data is deleted first (default: 256)</source>
        <translation>录制文件的大小上限（MiB）；最旧的数据最先删除（默认：256）</translation>
    </message>
    <message>
        <source>retention time (in seconds if no unit is given; default: 7d)</source>
        <translation>保留时长（不带单位时以秒计；默认：7d）</translation>
    </message>
    <message>
        <source>stop after this duration (in seconds if no unit is given)</source>
        <translation>经过此时长后停止（不带单位时以秒计）</translation>
    </message>
    <message>
        <source>--out requires a single --deployment, because each deployment has its own recording</source>
        <translation>--out 只能与单个 --deployment 一起使用，因为每个部署都有各自的录制文件</translation>
    </message>
    <message>
        <source>--deployment cannot be combined with --connection or --uri</source>
        <translation>--deployment 不能与 --connection 或 --uri 同时使用</translation>
    </message>
    <message>
        <source>password options are not allowed here, because the same password would be sent to every deployment. Configure a password command for each saved connection instead</source>
        <translation>此处不允许使用密码选项，因为同一个密码会被发送到所有部署。请改为给每个已保存的连接配置密码命令</translation>
    </message>
    <message>
        <source>--deployment %1 is specified more than once</source>
        <translation>--deployment %1 指定了多次</translation>
    </message>
    <message>
        <source>the deployments %1 and %2 use the same servers and database; remove one of them</source>
        <translation>部署 %1 和 %2 使用相同的服务器和数据库；请去掉其中一个</translation>
    </message>
    <message>
        <source>the truncated key matches several locks; use history --json to see the full keys</source>
        <translation>截断的键匹配多个锁；用 history --json 可查看完整的键</translation>
    </message>
    <message>
        <source>connected to %1; recording continues</source>
        <translation>已连接到 %1；继续录制</translation>
    </message>
    <message>
        <source>%1. Recording is paused. Retrying…</source>
        <translation>%1。录制已暂停。正在重试…</translation>
    </message>
    <message>
        <source>nothing was recorded</source>
        <translation>未录制任何内容</translation>
    </message>
    <message>
        <source>release a lock using the token saved by the acquire command</source>
        <translation>使用 acquire 命令保存的令牌释放锁</translation>
    </message>
    <message>
        <source>no change needed: the lock already has a suitable TTL</source>
        <translation>无需更改：锁的 TTL 已符合要求</translation>
    </message>
    <message>
        <source>  other holders that will keep the lock: %1</source>
        <translation>  继续持有锁的其他持有者：%1</translation>
    </message>
    <message>
        <source>not restored: the lock has been acquired again since it was released</source>
        <translation>未恢复：锁在释放后已被再次获取</translation>
    </message>
    <message>
        <source>--enable-notifications changes the server&apos;s configuration, but the saved connection is read-only. Remove the option, or change the connection&apos;s read_only setting</source>
        <translation>--enable-notifications 会更改服务器配置，但已保存的连接为只读：请去掉该选项，或更改该连接的 read_only 设置</translation>
    </message>
    <message>
        <source>--enable-notifications changes the server&apos;s configuration, which is not allowed on a production connection. Remove the option, or set notify-keyspace-events on the server</source>
        <translation>--enable-notifications 会更改服务器配置，生产连接不允许这样做。请去掉该选项，或在服务器上设置 notify-keyspace-events</translation>
    </message>
    <message>
        <source>server URI (default: $LOCKSCOPE_URI); for Redlock, specify once per master</source>
        <translation>服务器 URI（默认：$LOCKSCOPE_URI）；使用 Redlock 时，每个主节点指定一次</translation>
    </message>
    <message>
        <source>how often to rerun the password command; use off to disable (default: 4m)</source>
        <translation>重新运行密码命令的间隔；off 表示禁用（默认：4m）</translation>
    </message>
    <message>
        <source>treat only keys that match this pattern as locks; can be specified more than once</source>
        <translation>仅将匹配此模式的键视为锁；可多次指定</translation>
    </message>
    <message>
        <source>include only locks from this library; can be specified more than once</source>
        <translation>仅包含此锁组件的锁；可多次指定</translation>
    </message>
    <message>
        <source>print JSON; a stream has one object per line</source>
        <translation>输出 JSON；流式输出时每行一个对象</translation>
    </message>
    <message>
        <source>block all write commands before they are sent to the server</source>
        <translation>拦截所有写命令，不发送到服务器</translation>
    </message>
    <message>
        <source>environment of the server: production (writes require --arm), staging or development</source>
        <translation>服务器所属环境：production（写入需要 --arm）、staging 或 development</translation>
    </message>
    <message>
        <source>maximum number of keys to verify per second (default: adapts to server load)</source>
        <translation>每秒最多校验的键数（默认：随服务器负载自动调整）</translation>
    </message>
    <message>
        <source>--ttl %1 means %1 milliseconds; for seconds, use %1s</source>
        <translation>--ttl %1 表示 %1 毫秒；如需以秒计，请使用 %1s</translation>
    </message>
    <message>
        <source>the lock&apos;s token; prefer --token-file, because arguments are visible in the process list</source>
        <translation>锁的令牌；命令行参数在进程列表中可见，建议使用 --token-file</translation>
    </message>
    <message>
        <source>extract the holder&apos;s details from the token for use in a script</source>
        <translation>从令牌中提取持有者信息，供脚本使用</translation>
    </message>
    <message>
        <source>Cannot list the locks that match the silence: %1</source>
        <translation>无法列出与该静默规则匹配的锁：%1</translation>
    </message>
    <message>
        <source>A violation was expected, but none occurred.</source>
        <translation>预期会出现违规，但实际没有发生。</translation>
    </message>
    <message>
        <source>library: %1
</source>
        <translation>锁组件：%1
</translation>
    </message>
    <message>
        <source>NOT TESTED: no critical section was checked
</source>
        <translation>未测试：没有检查任何临界区
</translation>
    </message>
    <message>
        <source>--adapter and --strategy cannot be used together; to run both, use --compare</source>
        <translation>--adapter 与 --strategy 不能同时使用；要运行两者，请使用 --compare</translation>
    </message>
    <message>
        <source>stop after this duration (in seconds if no unit is given; default: 10s)</source>
        <translation>经过此时长后停止（不带单位时以秒计；默认：10s）</translation>
    </message>
    <message>
        <source>inject a fault, with optional parameters such as at=5s, for=2s or every=10s; can be specified more than once</source>
        <translation>注入故障，可带 at=5s、for=2s 或 every=10s 等参数；可多次指定</translation>
    </message>
    <message>
        <source>delay between attempts for clients that poll (default: 50ms..250ms)</source>
        <translation>轮询客户端的重试间隔（默认：50ms..250ms）</translation>
    </message>
    <message>
        <source>run the trace when the load is lower, or use --force to accept the risk</source>
        <translation>请在负载较低时追踪，或使用 --force 接受风险</translation>
    </message>
    <message>
        <source>stop after this many MiB of MONITOR output (default: 256)</source>
        <translation>MONITOR 输出达到此大小（MiB）后停止（默认：256）</translation>
    </message>
    <message>
        <source>analyze saved output of redis-cli MONITOR instead of tracing a server (use - for standard input)</source>
        <translation>分析已保存的 redis-cli MONITOR 输出，而不是追踪服务器（- 表示标准输入）</translation>
    </message>
    <message>
        <source>look up host or pod names in this file, which uses the /etc/hosts format</source>
        <translation>从此文件（/etc/hosts 格式）查找主机名或 Pod 名</translation>
    </message>
    <message>
        <source>also save the report to this file (HTML if the name ends in .html, otherwise JSON)</source>
        <translation>同时将报告保存到此文件（文件名以 .html 结尾时为 HTML，否则为 JSON）</translation>
    </message>
    <message>
        <source>the truncated key matches %1 locks; use list --json to see the full keys</source>
        <translation>截断的键匹配 %1 个锁；用 list --json 可查看完整的键</translation>
    </message>
    <message>
        <source>wait for a migration to finish before continuing</source>
        <translation>等待迁移完成后再继续</translation>
    </message>
    <message>
        <source>exit with code 1 if the lock is still held after the timeout</source>
        <translation>超时后锁仍被持有则退出码为 1</translation>
    </message>
    <message>
        <source>maximum time to wait (in seconds if no unit is given)</source>
        <translation>最长等待时间（不带单位时以秒计）</translation>
    </message>
    <message>
        <source>--sort and --columns apply only to the table in the terminal UI; events are always printed in the order in which they occur</source>
        <translation>--sort 和 --columns 仅适用于终端界面中的表格；事件始终按发生顺序输出</translation>
    </message>
    <message>
        <source>Lockscope has been disconnected since %1, so any later changes to locks are unknown</source>
        <translation>Lockscope 自 %1 起已断开连接，无法得知此后锁的变化</translation>
    </message>
    <message>
        <source>the server has not replied since %1, so any later changes to locks are unknown</source>
        <translation>服务器自 %1 起没有响应，无法得知此后锁的变化</translation>
    </message>
    <message>
        <source>--sort and --columns cannot be used with --json, which prints events instead of a table</source>
        <translation>--sort 和 --columns 不能与 --json 同时使用，因为 --json 输出的是事件而非表格</translation>
    </message>
    <message>
        <source>watch locks in real time, as a table or an event stream</source>
        <translation>以表格或事件流的形式实时监视锁</translation>
    </message>
    <message>
        <source>on exit, write the current locks to this file in the same format as list --json</source>
        <translation>退出时将当前的锁写入此文件，格式与 list --json 相同</translation>
    </message>
    <message>
        <source>show which alerts would have fired last night under the current rules</source>
        <translation>按当前规则，显示昨晚本会触发哪些告警</translation>
    </message>
    <message>
        <source>the holder information could not be read</source>
        <translation>无法读取持有者信息</translation>
    </message>
    <message>
        <source>Enter open   Tab group by holder or name   Esc back</source>
        <translation>Enter 打开   Tab 按持有者或名称分组   Esc 返回</translation>
    </message>
    <message numerus="yes">
        <source>only a SAMPLE: %1 of about %2 keys scanned, %3 read, in %4</source>
        <translation>
            <numerusform>仅为抽样结果：已扫描 %1 个键（共约 %2 个），读取 %3 个，用时 %4</numerusform>
        </translation>
    </message>
    <message>
        <source>include possible locks, and show why each one might not be a lock</source>
        <translation>包含疑似锁，并逐一说明为何可能不是锁</translation>
    </message>
    <message>
        <source>show which locks were held the longest and which expired without being released</source>
        <translation>显示哪些锁持有最久，哪些锁未释放就已过期</translation>
    </message>
    <message>
        <source>show who holds this lock and who is waiting for it</source>
        <translation>显示此锁的持有者和等待者</translation>
    </message>
    <message>
        <source>test your own lock code: each client runs the COMMAND given after --</source>
        <translation>测试自己的加锁代码：每个客户端运行 -- 之后的 COMMAND</translation>
    </message>
    <message>
        <source>run the COMMAND given after -- in a sandbox and check it for protocol errors</source>
        <translation>在沙箱中运行 -- 之后的 COMMAND，并检查是否存在协议错误</translation>
    </message>
    <message>
        <source>--adapter is required when a command is given after --</source>
        <translation>-- 之后的命令需要配合 --adapter 使用</translation>
    </message>
    <message>
        <source>NOT INJECTED: %1
</source>
        <translation>未注入：%1
</translation>
    </message>
    <message>
        <source>put -- before the adapter&apos;s command: lockscope-cli stress %1 -- %2</source>
        <translation>请在适配器命令前加上 --：lockscope-cli stress %1 -- %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 条</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 rows</source>
        <translation>
            <numerusform>%1 行</numerusform>
        </translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>正在等待 %1</translation>
    </message>
    <message>
        <source>the alert rules are not being evaluated</source>
        <translation>当前未在评估告警规则</translation>
    </message>
    <message>
        <source>show the lock&apos;s details and the effect of releasing it</source>
        <translation>显示锁的详情，以及释放该锁的影响</translation>
    </message>
    <message>
        <source>preview and force-release this lock or the selected locks</source>
        <translation>预览并强制释放此锁或选中的锁</translation>
    </message>
    <message>
        <source>trace this lock (t) or all locks (T) to find holders and waiters</source>
        <translation>追踪此锁（t）或所有锁（T），查找持有者和等待者</translation>
    </message>
    <message>
        <source>filter as you type, for example orders, holder:web-3 or held&gt;10m</source>
        <translation>边输入边筛选，例如 orders、holder:web-3 或 held&gt;10m</translation>
    </message>
    <message>
        <source>unknown: neither the key nor the token contains an acquisition time</source>
        <translation>未知：键和令牌中都不含锁的获取时间</translation>
    </message>
    <message>
        <source>Enter open   Esc back</source>
        <translation>Enter 打开   Esc 返回</translation>
    </message>
    <message>
        <source>p problems  d diagnose</source>
        <translation>p 问题  d 诊断</translation>
    </message>
    <message>
        <source>DIAGNOSING (press Esc to stop)</source>
        <translation>正在诊断（按 Esc 停止）</translation>
    </message>
    <message>
        <source>Not included</source>
        <translation>未包含</translation>
    </message>
    <message>
        <source>To release the skipped locks anyway, remove the age condition from the filter.</source>
        <translation>如仍要释放被跳过的锁，请从筛选条件中移除持有时长条件。</translation>
    </message>
    <message>
        <source>same as --uri</source>
        <translation>等同于 --uri</translation>
    </message>
    <message>
        <source>server host (default: 127.0.0.1)</source>
        <translation>服务器主机（默认：127.0.0.1）</translation>
    </message>
    <message>
        <source>server port (default: 6379)</source>
        <translation>服务器端口（默认：6379）</translation>
    </message>
    <message>
        <source>Unix socket of the server</source>
        <translation>服务器的 Unix 套接字</translation>
    </message>
    <message>
        <source>database number</source>
        <translation>数据库编号</translation>
    </message>
    <message>
        <source>prompt for the password</source>
        <translation>提示输入密码</translation>
    </message>
    <message>
        <source>connect with TLS</source>
        <translation>使用 TLS 连接</translation>
    </message>
    <message>
        <source>CA certificate for verifying the server</source>
        <translation>用于验证服务器的 CA 证书</translation>
    </message>
    <message>
        <source>server name for TLS</source>
        <translation>TLS 服务器名称</translation>
    </message>
    <message>
        <source>do not verify the server&apos;s certificate</source>
        <translation>不验证服务器证书</translation>
    </message>
    <message>
        <source>%1 requires a value</source>
        <translation>%1 需要指定值</translation>
    </message>
    <message>
        <source>%1 does not take a value</source>
        <translation>%1 不接受值</translation>
    </message>
    <message>
        <source>-h, -p and -s cannot be used together with --uri or --connection</source>
        <translation>-h、-p 和 -s 不能与 --uri 或 --connection 同时使用</translation>
    </message>
    <message>
        <source>-h takes a host name; pass a URI with -u</source>
        <translation>-h 用于指定主机名；请用 -u 指定 URI</translation>
    </message>
    <message>
        <source>--tls cannot be used with a Unix socket</source>
        <translation>--tls 不能用于 Unix 套接字</translation>
    </message>
    <message>
        <source>--cacert, --cert, --sni and --insecure require --tls</source>
        <translation>--cacert、--cert、--sni 和 --insecure 需要 --tls</translation>
    </message>
    <message>
        <source>nothing was released. To release another client&apos;s lock, use force-release. To release your own lock, use release KEY with --token or --token-file</source>
        <translation>未释放任何锁。要释放其他客户端的锁，请使用 force-release。要释放自己的锁，请使用 release KEY 并指定 --token 或 --token-file</translation>
    </message>
    <message>
        <source>STALLED</source>
        <translation>已停滞</translation>
    </message>
    <message>
        <source>expected a connection name, such as orders or shop/orders</source>
        <translation>应为连接名称，例如 orders 或 shop/orders</translation>
    </message>
    <message>
        <source>a connection with this name already exists. Remove it first, or choose another name</source>
        <translation>已存在同名连接。请先将其删除，或选择其他名称</translation>
    </message>
    <message>
        <source>added connection %1</source>
        <translation>已添加连接 %1</translation>
    </message>
    <message>
        <source>the password remains in the desktop keychain, which lockscope-cli cannot change</source>
        <translation>密码仍保留在桌面密钥环中，lockscope-cli 无法更改密钥环</translation>
    </message>
    <message>
        <source>removed connection %1</source>
        <translation>已删除连接 %1</translation>
    </message>
    <message>
        <source>list, add, remove or import saved connections</source>
        <translation>列出、添加、删除或导入已保存的连接</translation>
    </message>
    <message>
        <source>expected &apos;connections add NAME --uri URI&apos; or &apos;connections remove NAME&apos;</source>
        <translation>应为 &apos;connections add NAME --uri URI&apos; 或 &apos;connections remove NAME&apos;</translation>
    </message>
    <message>
        <source>there are no saved connections; to add one, run &apos;connections add NAME --uri URI&apos;</source>
        <translation>没有已保存的连接；要添加连接，请运行 &apos;connections add NAME --uri URI&apos;</translation>
    </message>
    <message>
        <source>diagnose one lock without running MONITOR</source>
        <translation>诊断单个锁，不运行 MONITOR</translation>
    </message>
    <message>
        <source>run MONITOR without asking for confirmation</source>
        <translation>不经确认直接运行 MONITOR</translation>
    </message>
    <message>
        <source>do not run MONITOR</source>
        <translation>不运行 MONITOR</translation>
    </message>
    <message>
        <source>--no-trace cannot be used with --yes or --force</source>
        <translation>--no-trace 不能与 --yes 或 --force 同时使用</translation>
    </message>
    <message>
        <source>Scanning for locks</source>
        <translation>正在扫描锁</translation>
    </message>
    <message>
        <source>the diagnosis continues without MONITOR</source>
        <translation>诊断将继续，但不使用 MONITOR</translation>
    </message>
    <message>
        <source>Observing locks with MONITOR</source>
        <translation>正在使用 MONITOR 观察锁</translation>
    </message>
    <message>
        <source>%1 Use --force to accept the risk.</source>
        <translation>%1 如愿意承担此风险，请使用 --force。</translation>
    </message>
    <message>
        <source>the diagnosis continues without MONITOR: %1</source>
        <translation>诊断将继续，但不使用 MONITOR：%1</translation>
    </message>
    <message>
        <source>Observing locks</source>
        <translation>正在观察锁</translation>
    </message>
    <message>
        <source>No lock patterns were found in the keys that were read.</source>
        <translation>在已读取的键中未找到锁的键模式。</translation>
    </message>
    <message>
        <source>use --deep to read every key</source>
        <translation>使用 --deep 可读取所有键</translation>
    </message>
    <message>
        <source>to release the skipped locks anyway, add --unproven-age, or pass each KEY with --expect-token TOKEN</source>
        <translation>如仍要释放被跳过的锁，请添加 --unproven-age，或逐个指定 KEY 和 --expect-token TOKEN</translation>
    </message>
    <message>
        <source>--unproven-age requires --filter</source>
        <translation>--unproven-age 需要 --filter</translation>
    </message>
    <message>
        <source>--ttl %1 means %1 milliseconds, so the lock will expire almost at once. For seconds, use --ttl %1s</source>
        <translation>--ttl %1 表示 %1 毫秒，因此锁几乎会立即过期。如需以秒为单位，请使用 --ttl %1s</translation>
    </message>
    <message>
        <source>the key, token or holder contains the text</source>
        <translation>键、令牌或持有者包含该文本</translation>
    </message>
    <message>
        <source>the token or holder contains the text</source>
        <translation>令牌或持有者包含该文本</translation>
    </message>
    <message>
        <source>the key matches this text exactly (case-sensitive)</source>
        <translation>键与该文本完全一致，区分大小写</translation>
    </message>
    <message>
        <source>the lock is possibly stuck</source>
        <translation>锁可能卡住</translation>
    </message>
    <message>
        <source>A filter selects locks for --filter, alert rules and silences. Separate terms with spaces; a lock must match all of them. Put text that contains spaces in double quotes.</source>
        <translation>筛选条件用于在 --filter、告警规则和静默中选择锁。各条件之间用空格分隔，锁必须满足所有条件。包含空格的文本请用双引号括起来。</translation>
    </message>
    <message>
        <source>Terms</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>list the locks that web-3 has held for more than 10 minutes</source>
        <translation>列出 web-3 持有超过 10 分钟的锁</translation>
    </message>
    <message>
        <source>%1 possibly stuck (total: %2)</source>
        <translation>%1 个可能卡住（总计：%2）</translation>
    </message>
    <message numerus="yes">
        <source>PARTIAL: %1; %2 keys scanned in %3; %4</source>
        <translation>
            <numerusform>不完整：%1；已扫描 %2 个键，用时 %3；%4</numerusform>
        </translation>
    </message>
    <message>
        <source>--deployment cannot be combined with --kube or --kube-secret</source>
        <translation>--deployment 不能与 --kube 或 --kube-secret 同时使用</translation>
    </message>
    <message>
        <source>incomplete: %1</source>
        <translation>不完整：%1</translation>
    </message>
    <message>
        <source>  and key %1, which has the same token and expiry time</source>
        <translation>  以及令牌和过期时间都相同的键 %1</translation>
    </message>
    <message>
        <source>Selected keys: %1.</source>
        <translation>已选择的键：%1。</translation>
    </message>
    <message>
        <source>remaining %1</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>Scanning keys</source>
        <translation>正在扫描键</translation>
    </message>
    <message>
        <source>Watching locks</source>
        <translation>正在监视锁</translation>
    </message>
    <message numerus="yes">
        <source>%n messages were not printed because the output was blocked</source>
        <translation>
            <numerusform>由于输出被阻塞，有 %n 条消息未输出</numerusform>
        </translation>
    </message>
    <message>
        <source>%1; use --verbose to list all blind spots</source>
        <translation>%1；使用 --verbose 可列出所有盲区</translation>
    </message>
    <message>
        <source>ignoring URI options that apply only to other clients: %1</source>
        <translation>已忽略仅适用于其他客户端的 URI 选项：%1</translation>
    </message>
    <message>
        <source>-a and --askpass cannot be used together with --password-file or --password-command</source>
        <translation>-a 和 --askpass 不能与 --password-file 或 --password-command 同时使用</translation>
    </message>
    <message>
        <source>--kube-secret cannot be combined with another password option</source>
        <translation>--kube-secret 不能与其他密码选项同时使用</translation>
    </message>
    <message>
        <source>warning: a password given with -a can be exposed in the shell history and the process list. Use --askpass, --password-file or $REDISCLI_AUTH instead</source>
        <translation>警告：通过 -a 指定的密码可能暴露在 shell 历史和进程列表中。请改用 --askpass、--password-file 或 $REDISCLI_AUTH</translation>
    </message>
    <message>
        <source>--connection and --kube cannot be used together</source>
        <translation>不能同时使用 --connection 和 --kube</translation>
    </message>
    <message>
        <source>-n, --user and the TLS options cannot be used with a saved connection. Use --db to select another database</source>
        <translation>-n、--user 和 TLS 选项不能用于已保存的连接。请使用 --db 选择其他数据库</translation>
    </message>
    <message>
        <source>connect through kubectl, for example shop/svc/redis or CONTEXT/NAMESPACE/POD</source>
        <translation>通过 kubectl 连接，例如 shop/svc/redis 或 CONTEXT/NAMESPACE/POD</translation>
    </message>
    <message>
        <source>read the password from this Kubernetes Secret</source>
        <translation>从此 Kubernetes Secret 读取密码</translation>
    </message>
    <message>
        <source>fingerprint</source>
        <translation>指纹</translation>
    </message>
    <message>
        <source>problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>failed attempts: %1, interrupted attempts: %2, clients still waiting at the end: %3
</source>
        <translation>失败的尝试次数：%1，被中断的尝试次数：%2，结束时仍在等待的客户端数：%3
</translation>
    </message>
    <message>
        <source>STALLED: %1
</source>
        <translation>已停滞：%1
</translation>
    </message>
    <message>
        <source>--match requires a pattern; use &apos;*&apos; to select all locks</source>
        <translation>--match 需要一个模式；使用 &apos;*&apos; 可选择所有锁</translation>
    </message>
    <message>
        <source>force-release has no option --%1; use --expect-token or --any-token</source>
        <translation>force-release 没有 --%1 选项；请使用 --expect-token 或 --any-token</translation>
    </message>
    <message>
        <source>--filter can be specified only once; combine all conditions in one filter</source>
        <translation>--filter 只能指定一次；请将所有条件写在同一个 --filter 中</translation>
    </message>
    <message>
        <source>start even if high traffic, CPU usage or memory usage makes MONITOR risky</source>
        <translation>即使流量、CPU 或内存使用率过高，运行 MONITOR 有风险，也强制开始</translation>
    </message>
    <message>
        <source>also save the incident report to this file (HTML for .html, Markdown for .md, otherwise JSON)</source>
        <translation>同时将故障报告保存到此文件（.html 为 HTML，.md 为 Markdown，其余为 JSON）</translation>
    </message>
    <message>
        <source>new TTL, starting from now</source>
        <translation>新的 TTL，从现在开始计算</translation>
    </message>
    <message>
        <source>specify --expect-token once for all keys or once per key (keys: %1, tokens: %2)</source>
        <translation>--expect-token 应只指定一次（用于所有键），或为每个键各指定一次（键：%1 个，令牌：%2 个）</translation>
    </message>
    <message>
        <source>no hook is named &apos;%1&apos;; available hooks: %2</source>
        <translation>没有名为 &apos;%1&apos; 的钩子；现有钩子：%2</translation>
    </message>
    <message>
        <source>a pattern must match the whole key. To match part of a key, use &apos;*%1*&apos;</source>
        <translation>模式必须匹配整个键。要匹配键的一部分，请使用 &apos;*%1*&apos;</translation>
    </message>
    <message>
        <source>the token or holder matches this text exactly (case-insensitive)</source>
        <translation>令牌或持有者与该文本完全一致，不区分大小写</translation>
    </message>
    <message>
        <source>client certificate; use --key to specify its private key</source>
        <translation>客户端证书；使用 --key 指定其私钥</translation>
    </message>
    <message>
        <source>expected a database number; for a Kubernetes namespace, use --kube NAMESPACE/TARGET</source>
        <translation>应为数据库编号；如需指定 Kubernetes 命名空间，请使用 --kube NAMESPACE/TARGET</translation>
    </message>
    <message>
        <source>--cert requires --key to specify the private key file</source>
        <translation>--cert 需要同时用 --key 指定私钥文件</translation>
    </message>
    <message>
        <source>unknown command &apos;%1&apos;; use list for all locks, or show KEY for one lock</source>
        <translation>未知命令“%1”；请用 list 列出所有锁，或用 show KEY 查看单个锁</translation>
    </message>
    <message>
        <source>unknown option %1; use %2</source>
        <translation>未知选项 %1；请使用 %2</translation>
    </message>
    <message>
        <source>, </source>
        <comment>between column names</comment>
        <translation>、</translation>
    </message>
    <message>
        <source>%1: 1 lock.</source>
        <translation>%1：1 个锁。</translation>
    </message>
    <message>
        <source>this server is saved as the production connection &apos;%1&apos;, but production safeguards apply only with --connection or --environment production</source>
        <translation>此服务器已保存为生产连接“%1”，但只有使用 --connection 或 --environment production 时，生产环境保护措施才会生效</translation>
    </message>
    <message>
        <source>d diagnose</source>
        <translation>d 诊断</translation>
    </message>
    <message numerus="yes">
        <source>%n more problems (press p)</source>
        <translation>
            <numerusform>还有 %n 个问题（按 p）</numerusform>
        </translation>
    </message>
    <message>
        <source>the lock was not acquired: Lua scripts are not allowed, and they are needed to renew and release the lock</source>
        <translation>未获取该锁：续期和释放都需要 Lua 脚本，但当前不允许执行脚本</translation>
    </message>
    <message>
        <source>how long to wait if the lock is already held (default: 0)</source>
        <translation>锁已被占用时的等待时长（默认：0）</translation>
    </message>
    <message>
        <source>exit code if the lock is already held (default: 1)</source>
        <translation>锁已被占用时的退出码（默认：1）</translation>
    </message>
    <message>
        <source>list only these actions, such as force_release, restore or write_armed</source>
        <translation>仅列出这些操作，例如 force_release、restore 或 write_armed</translation>
    </message>
    <message>
        <source>list only these outcomes, such as released or outcome_unknown; use unfinished for entries with no recorded outcome</source>
        <translation>仅列出这些结果，例如 released 或 outcome_unknown；unfinished 表示未记录结果的条目</translation>
    </message>
    <message>
        <source>the password was not saved, so you will be prompted for it. To avoid the prompt, use --password-command when you add the connection</source>
        <translation>密码未保存，连接时会提示输入。如不想每次输入，请在添加连接时使用 --password-command</translation>
    </message>
    <message>
        <source>import connections (without passwords) from an export file; supports RedisInsight, RESP.app, Another Redis Desktop Manager, Tiny RDM and the output of connections --json</source>
        <translation>从导出文件导入连接（不含密码）；支持 RedisInsight、RESP.app、Another Redis Desktop Manager、Tiny RDM 以及 connections --json 的输出</translation>
    </message>
    <message>
        <source>exit with code 5 if any finding has warning or critical severity</source>
        <translation>发现警告或严重级别的问题时，以退出码 5 退出</translation>
    </message>
    <message>
        <source>the diagnosis continues without MONITOR, because no terminal is available for confirmation (add --yes to allow MONITOR)</source>
        <translation>诊断将继续，但不使用 MONITOR，因为没有可用于确认的终端（添加 --yes 可允许运行 MONITOR）</translation>
    </message>
    <message>
        <source>No lock patterns were found. Try again while your application holds locks, try another database (redis://HOST/1), or specify the keys: %1</source>
        <translation>未找到锁的键模式。请在应用持有锁时重试，或换一个数据库（redis://HOST/1），或直接指定键：%1</translation>
    </message>
    <message>
        <source>list lock libraries and validate your custom lock families</source>
        <translation>列出支持的锁组件，并校验自定义的锁组件定义</translation>
    </message>
    <message>
        <source>preview a release: show its effect, the holder and the holder&apos;s recent activity</source>
        <translation>预览释放操作：显示其影响、持有者及持有者的近期活动</translation>
    </message>
    <message>
        <source>how long to wait for the next holder to appear (default: 500ms)</source>
        <translation>等待下一个持有者出现的时长（默认：500ms）</translation>
    </message>
    <message>
        <source>force-release requires one of KEY, --match GLOB or --filter TEXT</source>
        <translation>force-release 需要指定 KEY、--match GLOB 或 --filter TEXT 中的一项</translation>
    </message>
    <message>
        <source>nothing was done, because your input did not match the confirmation text</source>
        <translation>输入的内容与确认文本不符，未执行任何操作</translation>
    </message>
    <message>
        <source>no matching locks were held in the recorded period</source>
        <translation>录制的时间段内没有匹配的持锁记录</translation>
    </message>
    <message>
        <source>show only this holder (specify a token, a recorded token prefix, a #fingerprint or a host)</source>
        <translation>仅显示此持有者（可指定令牌、已记录的令牌前缀、#指纹或主机）</translation>
    </message>
    <message>
        <source>show total hold times (longest first) instead of individual records</source>
        <translation>显示总持有时长（从长到短排列），而不是逐条记录</translation>
    </message>
    <message>
        <source>use --possible to show possible locks and why each one is uncertain</source>
        <translation>使用 --possible 可显示疑似锁，以及无法确定的原因</translation>
    </message>
    <message>
        <source>how long to watch the locks before listing them (in seconds if no unit is given)</source>
        <translation>列出锁之前先监视多长时间（不带单位时以秒计）</translation>
    </message>
    <message>
        <source>list the locks that were held at a past time, such as 03:12, 2h or 2026-03-01T12:00:00Z (read from the recording)</source>
        <translation>根据录制文件，列出过去某一时刻被持有的锁；时间格式如 03:12、2h 或 2026-03-01T12:00:00Z</translation>
    </message>
    <message>
        <source>record events from two saved connections in one process</source>
        <translation>在一个进程中录制两个已保存连接的事件</translation>
    </message>
    <message>
        <source>record events from this saved connection, and keep retrying if the server is unreachable; can be specified more than once</source>
        <translation>录制此已保存连接的事件，服务器无法访问时持续重试；可多次指定</translation>
    </message>
    <message>
        <source>%1. Locks on that server are not being recorded. Reconnecting…</source>
        <translation>%1。当前未录制该服务器上的锁。正在重连…</translation>
    </message>
    <message numerus="yes">
        <source>%1 events recorded in %2 and saved to %3</source>
        <translation>
            <numerusform>%2内共录制 %1 个事件，已保存到 %3</numerusform>
        </translation>
    </message>
    <message>
        <source>restore a force-released lock using its audit log entry</source>
        <translation>根据审计日志条目恢复被强制释放的锁</translation>
    </message>
    <message>
        <source>run the test on a temporary, isolated server</source>
        <translation>在临时的独立服务器上运行测试</translation>
    </message>
    <message>
        <source>write every operation to a file, one JSON object per line (or in Jepsen format if the name ends in .edn)</source>
        <translation>将所有操作写入文件，每行一个 JSON 对象（文件名以 .edn 结尾时使用 Jepsen 格式）</translation>
    </message>
    <message>
        <source>save the run&apos;s critical sections as a recording; to open it, run lockscope FILE</source>
        <translation>将本次运行的临界区执行记录保存为录制文件；运行 lockscope FILE 可打开该文件</translation>
    </message>
    <message>
        <source>%1 is a replica; the lock may still exist on its master</source>
        <translation>%1 是副本，该锁可能仍存在于其主节点上</translation>
    </message>
    <message>
        <source>polling; briefly held locks may be missed</source>
        <translation>正在轮询；可能遗漏持有时间很短的锁</translation>
    </message>
    <message numerus="yes">
        <source>%1 was reloaded: %2 lock families declared</source>
        <translation>
            <numerusform>已重新加载 %1：其中定义了 %2 个锁组件</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has errors: the previously loaded lock families remain in use</source>
        <translation>%1 有错误：将继续使用之前加载的锁组件定义</translation>
    </message>
    <message>
        <source>Options compatible with redis-cli and kubectl</source>
        <translation>兼容 redis-cli 和 kubectl 的选项</translation>
    </message>
    <message>
        <source>compare the lock&apos;s remaining TTL or age with a duration in ms, s, m, h or d</source>
        <translation>将锁的剩余 TTL 或持有时长与指定时长比较，单位为 ms、s、m、h 或 d</translation>
    </message>
    <message>
        <source>compare a numeric field: waiters, renewals, missed (missed renewals) or db</source>
        <translation>比较数值字段：waiters、renewals、missed（错过的续期次数）或 db</translation>
    </message>
    <message>
        <source>the exact key name (\xHH escapes are supported); use this option for keys that begin with a dash</source>
        <translation>精确的键名（支持 \xHH 转义）；以短横线开头的键请使用此选项</translation>
    </message>
    <message>
        <source>include only locks that match a filter, such as &apos;holder:web-3 held&gt;10m&apos; (see help filter)</source>
        <translation>仅包含符合筛选条件的锁，例如 &apos;holder:web-3 held&gt;10m&apos;（参见 help filter）</translation>
    </message>
    <message>
        <source>--family redlock requires several independent masters: specify --uri once per master</source>
        <translation>--family redlock 需要多个独立的主节点：请为每个主节点指定一次 --uri</translation>
    </message>
    <message>
        <source>command that prints the password; it is rerun if the password is rejected</source>
        <translation>用于输出密码的命令；密码被拒绝时会重新运行</translation>
    </message>
    <message>
        <source>file that defines custom lock families (default: $LOCKSCOPE_FAMILIES_FILE)</source>
        <translation>自定义的锁组件定义文件（默认：$LOCKSCOPE_FAMILIES_FILE）</translation>
    </message>
    <message>
        <source>enable the keyspace notifications needed to watch locks</source>
        <translation>启用监视锁所需的键空间通知</translation>
    </message>
    <message>
        <source>allow this command to write to production; use of this option is recorded in the audit log</source>
        <translation>允许此命令写入生产环境；使用此选项会记入审计日志</translation>
    </message>
    <message numerus="yes">
        <source>Waiters are unknown for %1 of %2 locks because most libraries do not record waiters in Redis. Use the trace command to find them.</source>
        <translation>
            <numerusform>%2 个锁中有 %1 个无法确定等待者，因为大多数锁组件不在 Redis 中记录等待者。请使用 trace 命令查找等待者。</numerusform>
        </translation>
    </message>
    <message>
        <source>polling every %1: briefly held locks may be missed</source>
        <translation>每 %1 轮询一次：可能遗漏持有时间很短的锁</translation>
    </message>
    <message>
        <source>diagnose all locks (d), or browse the list of problems (p)</source>
        <translation>诊断所有锁（d），或浏览问题列表（p）</translation>
    </message>
    <message>
        <source>--%1 requires a value, but the next argument is the option %2</source>
        <translation>--%1 需要一个值，但下一个参数是选项 %2</translation>
    </message>
    <message>
        <source>The holder has not released the lock within %1.</source>
        <translation>已等待 %1，持有者仍未释放锁。</translation>
    </message>
    <message>
        <source>list only entries whose key matches this pattern</source>
        <translation>仅列出键与此模式匹配的条目</translation>
    </message>
    <message>
        <source>list only actions performed by this account or Redis user</source>
        <translation>仅列出此账户或 Redis 用户执行的操作</translation>
    </message>
    <message>
        <source>list only the newest N entries</source>
        <translation>仅列出最新的 N 个条目</translation>
    </message>
    <message>
        <source>the recording shows no locks held between %1 and %2</source>
        <translation>%1 至 %2 期间没有持锁记录</translation>
    </message>
    <message>
        <source>watch for 30 seconds, then list possibly stuck locks</source>
        <translation>监视 30 秒后列出可能卡住的锁</translation>
    </message>
    <message>
        <source>keys skipped by sampling: %1 (see --deep)</source>
        <translation>因抽样而跳过的键：%1（参见 --deep）</translation>
    </message>
    <message>
        <source>record events overnight to a separate file</source>
        <translation>通宵录制事件，并保存到单独的文件</translation>
    </message>
    <message>
        <source>anti-pattern (%1): %2
  fix: %3
</source>
        <translation>反模式（%1）：%2
  修复方法：%3
</translation>
    </message>
    <message>
        <source>run several strategies one after another under the same load and compare them</source>
        <translation>在同样的负载下轮流运行几种策略并加以比较</translation>
    </message>
    <message>
        <source>percentage of read-only critical sections for the read-write strategy (default: 80)</source>
        <translation>read-write 策略中只读临界区的百分比（默认：80）</translation>
    </message>
    <message>
        <source>number of concurrent holders for the semaphore strategy (default: 3)</source>
        <translation>semaphore 策略的并发持有者数（默认：3）</translation>
    </message>
    <message>
        <source>the server sends no keyspace events, and --read-only prevents Lockscope from enabling them: %1</source>
        <translation>服务器未发送键空间事件，且使用 --read-only 时无法启用这些事件：%1</translation>
    </message>
    <message>
        <source>output format: json, or wide (a table that ignores the terminal width)</source>
        <translation>输出格式：json 或 wide（不受终端宽度限制的表格）</translation>
    </message>
    <message>
        <source>recording file to read (default: the connection&apos;s recording)</source>
        <translation>要读取的录制文件（默认：该连接的录制文件）</translation>
    </message>
    <message>
        <source>move down or up (or use the arrows, PgUp, PgDn, Home, End or mouse)</source>
        <translation>下移或上移（也可用方向键、PgUp、PgDn、Home、End 和鼠标）</translation>
    </message>
    <message>
        <source>Rechecking the lock before the release…</source>
        <translation>释放前正在再次检查锁…</translation>
    </message>
    <message>
        <source>Request sent. Waiting for the server…</source>
        <translation>请求已发送，正在等待服务器…</translation>
    </message>
    <message>
        <source>a command is required after &apos;--&apos;</source>
        <translation>“--”之后必须指定命令</translation>
    </message>
    <message>
        <source>end time for --rehearse</source>
        <translation>--rehearse 的结束时间</translation>
    </message>
    <message>
        <source>preview which locks the silence would match, without creating it</source>
        <translation>显示静默将匹配的锁，但不创建静默</translation>
    </message>
    <message>
        <source>no recorder is running. An open Lockscope window is evaluating the alert rules but does not run hooks</source>
        <translation>没有录制器在运行。已打开的 Lockscope 窗口正在评估规则，但不会运行钩子</translation>
    </message>
    <message>
        <source>(acquired by %1 after %2)</source>
        <translation>（%2后被 %1 获取）</translation>
    </message>
    <message>
        <source>whole: %1 in %2 (file %3); last hash %4</source>
        <translation>完好：%1，共 %2（文件 %3）；最后一个哈希 %4</translation>
    </message>
    <message>
        <source>Fault NOT INJECTED in at least one run of strategy %1: %2
</source>
        <translation>%1 策略至少有一次运行未注入故障：%2
</translation>
    </message>
    <message>
        <source>scan, watch and trace all locks, then report any problems</source>
        <translation>扫描、监视并追踪所有锁，然后报告问题</translation>
    </message>
    <message>
        <source>mark a key as a lock (&apos;lock&apos;) or not a lock (&apos;none&apos;), or remove the mark (&apos;forget&apos;); --db selects the database</source>
        <translation>将键标记为锁（lock）或非锁（none），或清除标记（forget）；用 --db 选择数据库</translation>
    </message>
    <message>
        <source>token to restore (for hand-back)</source>
        <translation>要恢复的令牌（用于 hand-back）</translation>
    </message>
    <message>
        <source>ID of the client to disconnect (for kill-connection)</source>
        <translation>要断开的客户端 ID（用于 kill-connection）</translation>
    </message>
    <message numerus="yes">
        <source>%1 more overlaps between holders</source>
        <translation>
            <numerusform>另有 %1 处持有者的持锁时间重叠</numerusform>
        </translation>
    </message>
    <message>
        <source>This is a test message for hook %1. No lock is affected.</source>
        <translation>此消息用于测试钩子 %1，不涉及任何锁。</translation>
    </message>
    <message>
        <source>to catch short-lived locks, use the watch command. To inspect a specific key, run &apos;show NAME&apos;. To always list that key as a lock, run &apos;families --mark NAME lock&apos;</source>
        <translation>要捕捉持有时间很短的锁，请使用 watch 命令。要查看某个键，请运行“show NAME”。要始终将该键列为锁，请运行“families --mark NAME lock”</translation>
    </message>
    <message>
        <source>PATTERN is shorthand for --match PATTERN. Terminal output lists possibly stuck locks first. Lines are truncated to fit the terminal unless you add -o wide. You can pass truncated keys and tokens (marked with …) to other commands. To see the full values, use show KEY or --json.</source>
        <translation>指定 PATTERN 等同于使用 --match PATTERN。输出到终端时，可能卡住的锁排在最前面，内容会按终端宽度截断（添加 -o wide 时除外）。被截断的键和令牌（带有 …）可直接传给其他命令。要查看完整的值，请使用 show KEY 或 --json。</translation>
    </message>
    <message>
        <source>possibly stuck locks found: %1. Add --stuck to see the evidence</source>
        <translation>可能卡住的锁：%1。添加 --stuck 可查看依据</translation>
    </message>
    <message numerus="yes">
        <source>%1 locks as of %2</source>
        <translation>
            <numerusform>截至 %2，共 %1 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>Restore the lock? Its holder may no longer be running, and waiters will remain blocked if you restore it. Type yes: </source>
        <translation>要恢复该锁吗？其持有者可能已停止运行，恢复后等待者将继续被阻塞。请输入 yes：</translation>
    </message>
    <message>
        <source>lock: marked manually</source>
        <translation>是锁：手动标记</translation>
    </message>
    <message>
        <source>cluster with masters %1
</source>
        <translation>集群，主节点 %1
</translation>
    </message>
    <message>
        <source>number of connections; set this equal to --clients to give each client its own connection</source>
        <translation>连接数；设为与 --clients 相同可让每个客户端独占一个连接</translation>
    </message>
    <message>
        <source>MONITOR slows the server down and requires confirmation, but no terminal is available; add --yes</source>
        <translation>MONITOR 会拖慢服务器，需要确认后才能运行，但当前没有可用的终端；请添加 --yes</translation>
    </message>
    <message>
        <source>%1 is free (waited %2)</source>
        <translation>%1 已空闲（等待了 %2）</translation>
    </message>
    <message>
        <source>%1 is still held by %3 (waited %2)</source>
        <translation>%1 仍被 %3 持有（等待了 %2）</translation>
    </message>
    <message>
        <source>cannot check whether keyspace events are enabled, because CONFIG GET is not available. Lockscope will use events if any arrive. For now: %1</source>
        <translation>CONFIG GET 不可用，无法检查是否已启用键空间事件。一旦收到事件，Lockscope 就会改用事件通知。目前：%1</translation>
    </message>
    <message>
        <source>open the terminal UI (press &apos;?&apos; for shortcuts, &apos;q&apos; to quit)</source>
        <translation>打开终端界面（按“?”查看快捷键，按“q”退出）</translation>
    </message>
    <message>
        <source>replay speed for --in (default: 1)</source>
        <translation>--in 的回放速度（默认：1）</translation>
    </message>
    <message>
        <source>start time of the replay (with --in)</source>
        <translation>回放的开始时间（与 --in 配合使用）</translation>
    </message>
    <message>
        <source>exclude locks that match the term</source>
        <translation>排除匹配该条件的锁</translation>
    </message>
    <message>
        <source>ignored; clusters are detected automatically</source>
        <translation>忽略此选项；集群会被自动识别</translation>
    </message>
    <message>
        <source>ACL username (in the audit command, --user has a different meaning)</source>
        <translation>ACL 用户名（在 audit 命令中，--user 的含义不同）</translation>
    </message>
    <message>
        <source>the password; prefer --askpass or --password-file</source>
        <translation>密码；建议使用 --askpass 或 --password-file</translation>
    </message>
    <message>
        <source>suppress the warning about using -a</source>
        <translation>不显示关于 -a 的警告</translation>
    </message>
    <message>
        <source>sort by this column; prefix it with &apos;-&apos; for descending order</source>
        <translation>按此列排序；加“-”前缀表示降序</translation>
    </message>
    <message>
        <source>not restored: the lock has been renewed, released or reacquired since its TTL was changed</source>
        <translation>未恢复：TTL 更改之后，该锁已被续期、释放或重新获取</translation>
    </message>
    <message>
        <source>the %1 command uses only one database, so --db must be a single number</source>
        <translation>%1 命令只使用一个数据库，因此 --db 必须是单个数字</translation>
    </message>
    <message>
        <source>Left/Right seek 10 s</source>
        <translation>左/右 跳转 10 秒</translation>
    </message>
    <message>
        <source>Press y to continue without MONITOR, or F to skip the load check and run MONITOR.</source>
        <translation>按 y 不使用 MONITOR 继续；按 F 跳过负载检查并运行 MONITOR。</translation>
    </message>
    <message>
        <source>the selection is incomplete: %1</source>
        <translation>部分匹配的锁可能未被选中：%1</translation>
    </message>
    <message>
        <source>prevent concurrent backups by holding and renewing the lock until the command exits</source>
        <translation>防止备份任务并发运行；命令运行期间自动为锁续期，命令退出后释放锁</translation>
    </message>
    <message>
        <source>keep the lock after lockscope-cli exits, and save its token to a file so that you can extend or release it later</source>
        <translation>lockscope-cli 退出后继续持有锁，并将令牌保存到文件，以便之后续期或释放</translation>
    </message>
    <message>
        <source>also issue a fencing token, using a counter stored alongside the lock</source>
        <translation>同时发放防护令牌（由与锁一起存储的计数器生成）</translation>
    </message>
    <message>
        <source>send a test alert through this hook, followed by a &apos;resolved&apos; notification</source>
        <translation>通过此钩子发送一条测试告警，随后发送告警恢复通知</translation>
    </message>
    <message>
        <source>start time for --rehearse</source>
        <translation>--rehearse 的开始时间</translation>
    </message>
    <message>
        <source>silenced until %1: %2 (reason: %3; set by %4)</source>
        <translation>静默至 %1：%2（原因：%3；设置者：%4）</translation>
    </message>
    <message>
        <source>No alerts are firing, but the rules were evaluated for only some of the locks on %1.</source>
        <translation>当前没有告警触发，但告警规则仅对 %1 上的部分锁进行了评估。</translation>
    </message>
    <message>
        <source>alerts that would have fired by %1: %2</source>
        <translation>截至 %1 本会触发的告警：%2</translation>
    </message>
    <message>
        <source>hook %1 ran at %2: %3</source>
        <translation>钩子 %1 于 %2 运行：%3</translation>
    </message>
    <message>
        <source>ask the holder to release the lock, and show how many subscribers received the request</source>
        <translation>请求持有者释放锁，并显示收到请求的订阅者数量</translation>
    </message>
    <message>
        <source>save a connection, including any --read-only, --match and --password-command options</source>
        <translation>保存连接；--read-only、--match 和 --password-command 也会一并保存</translation>
    </message>
    <message>
        <source>find problem locks and their holders, and suggest fixes</source>
        <translation>找出导致问题的锁，确定其持有者，并给出处理建议</translation>
    </message>
    <message>
        <source>no (%1 is a better match)</source>
        <translation>否（%1 匹配度更高）</translation>
    </message>
    <message>
        <source>key %1 (db %2 on %3) is no longer marked and will be classified automatically</source>
        <translation>已清除 %1 的标记（位于 %3 的数据库 %2），此后将自动识别该键</translation>
    </message>
    <message>
        <source>key %1 (db %2 on %3) is now listed as a lock</source>
        <translation>%3 的数据库 %2 中的 %1 现在会被列为锁</translation>
    </message>
    <message>
        <source>key %1 (db %2 on %3) is no longer treated as a lock</source>
        <translation>%3 的数据库 %2 中的 %1 不再被视为锁</translation>
    </message>
    <message>
        <source>this dry run estimated some lock ages from idle time. Reading a key resets its idle time, so the real run may skip those locks. If that happens, pass each KEY and --expect-token TOKEN. To preserve idle times, grant the user the +client|no-touch permission. The server must also run Redis 7.2 or later (for clusters, Redis 8.4 or Valkey 9).</source>
        <translation>本次试运行根据空闲时间推算了部分锁的持有时长。读取键会重置其空闲时间，因此实际运行时可能会跳过这些锁。如果被跳过，请逐个指定 KEY 和 --expect-token TOKEN。要保留空闲时间，请授予用户 +client|no-touch 权限。此外，服务器须为 Redis 7.2 或更高版本（集群需要 Redis 8.4 或 Valkey 9）。</translation>
    </message>
    <message>
        <source>let the filter&apos;s age conditions use unverified lock ages, as displayed</source>
        <translation>按显示的持有时长判断筛选中的时长条件，即使该时长未经证实</translation>
    </message>
    <message>
        <source>release only if the lock is still held with this token. Specify one token for all keys, or one per key</source>
        <translation>仅当锁的令牌仍为此值时才释放；可只指定一次（用于所有键），也可为每个键各指定一次</translation>
    </message>
    <message>
        <source>process at most N locks per second (Ctrl+C stops after the current lock)</source>
        <translation>速率限制：每秒最多处理 N 个锁；按 Ctrl+C 可在处理完当前锁后停止</translation>
    </message>
    <message>
        <source>skip related keys that are in other cluster slots</source>
        <translation>在集群中：跳过其他槽位中的相关键</translation>
    </message>
    <message>
        <source>--expect-token requires a KEY. With --match, each lock is checked against the token found during the scan</source>
        <translation>--expect-token 需要指定 KEY；使用 --match 时，会将每个锁的令牌与扫描时读到的令牌比对</translation>
    </message>
    <message>
        <source>the actions above were completed, but the report was not saved: %1</source>
        <translation>上述操作已完成，但报告未能保存：%1</translation>
    </message>
    <message>
        <source>grouping for the --stats results (default: lock)</source>
        <translation>--stats 结果的分组方式（默认：lock）</translation>
    </message>
    <message>
        <source>anonymize keys, holders and servers in the --out file</source>
        <translation>与 --out 配合使用：对键、持有者和服务器进行匿名化</translation>
    </message>
    <message>
        <source>a single snapshot cannot show renewals. Add --duration 30s to watch the locks before they are listed</source>
        <translation>单次快照无法反映续期情况。添加 --duration 30s 可先监视锁，再将其列出</translation>
    </message>
    <message>
        <source>keys that contain &apos;…&apos; are truncated. To see a full key, run &apos;show KEY&apos; with the truncated name</source>
        <translation>带有“…”的键已被截断。要查看完整的键，请用截断后的名称运行 show KEY</translation>
    </message>
    <message>
        <source>record events until you stop the command. Meanwhile, you can read the recording with the history command or the Lockscope window</source>
        <translation>持续录制事件，直到手动停止；录制期间，history 命令和 Lockscope 窗口仍可读取该文件</translation>
    </message>
    <message>
        <source>if the --metrics port is in use, keep recording and wait for the port to become free instead of exiting</source>
        <translation>--metrics 端口被占用时继续录制并等待该端口可用，而不是退出</translation>
    </message>
    <message>
        <source>silenced until %1: alerts that match %2</source>
        <translation>已静默至 %1：匹配 %2 的告警</translation>
    </message>
    <message>
        <source>deployment behind Sentinel, master %1
</source>
        <translation>经由 Sentinel 的部署，主节点 %1
</translation>
    </message>
    <message>
        <source>fairness index %1, longest wait %2 ms, seed %3
</source>
        <translation>公平性指数 %1，最长等待 %2 毫秒，种子 %3
</translation>
    </message>
    <message>
        <source>start this many critical sections per second, regardless of latency</source>
        <translation>每秒发起的临界区执行次数，不受延迟影响</translation>
    </message>
    <message>
        <source>number of runs per strategy for --compare (default: 5)</source>
        <translation>与 --compare 配合使用：每种策略的运行次数（默认：5）</translation>
    </message>
    <message>
        <source>renew the lock at intervals of one third of its TTL</source>
        <translation>每经过 TTL 的三分之一，就为锁续期一次</translation>
    </message>
    <message>
        <source>Tracing: %1 of %2 elapsed (locks seen: %3). Press Ctrl+C to stop.</source>
        <translation>正在追踪：%1 / %2，锁数量：%3。按 Ctrl+C 停止。</translation>
    </message>
    <message>
        <source>check how an application uses locks during its integration tests</source>
        <translation>在应用的集成测试期间检查其加锁行为</translation>
    </message>
    <message>
        <source>using client tracking: Lockscope infers from the expiry time whether the lock expired, was released or was evicted</source>
        <translation>正在使用客户端跟踪：Lockscope 根据锁的过期时间推断锁消失的原因（释放、过期或淘汰）</translation>
    </message>
    <message>
        <source>method used to detect changes (default: auto)</source>
        <translation>变更检测方式（默认：auto）</translation>
    </message>
    <message>
        <source>the key matches the pattern (without &apos;*&apos; or &apos;?&apos;, the pattern can match any part of the key)</source>
        <translation>键与该模式匹配；不含“*”或“?”的模式可匹配键的任意部分</translation>
    </message>
    <message>
        <source>match by state; &apos;family:&apos;, &apos;mode:&apos; and &apos;type:&apos; work the same way</source>
        <translation>按状态匹配（family:、mode: 和 type: 的用法相同）</translation>
    </message>
    <message>
        <source>expected a per-second rate greater than 0 and at most %1</source>
        <translation>应为大于 0 且不超过每秒 %1 的速率</translation>
    </message>
    <message>
        <source>outcome unknown; the action was not retried</source>
        <translation>结果未知，未重试该操作</translation>
    </message>
    <message>
        <source>%1: %2 (holder: %3, TTL: %4)</source>
        <translation>%1：%2（持有者：%3，TTL：%4）</translation>
    </message>
    <message>
        <source>to be restored on %1 (database %2); remaining time: %3</source>
        <translation>将恢复到 %1（数据库 %2）；剩余时间：%3</translation>
    </message>
    <message>
        <source>how much load scans may put on the server (default: auto)</source>
        <translation>允许扫描给服务器带来多大负载（默认：auto）</translation>
    </message>
    <message>
        <source>the lock&apos;s age is at least (&gt;) or at most (&lt;) this value</source>
        <translation>所示的值是该锁持有时长的下限（&gt;）或上限（&lt;）</translation>
    </message>
    <message>
        <source>the lock is not held: only %1 of %2 masters agree on the holder, so there is no quorum</source>
        <translation>该锁未被持有：%2 个主节点中只有 %1 个记录的持有者一致，未达到法定多数</translation>
    </message>
    <message>
        <source>show who held each lock, when, and how each hold ended</source>
        <translation>显示锁的历任持有者、持有时间，以及锁是被释放还是过期</translation>
    </message>
    <message numerus="yes">
        <source>%1: %2 sections in %3 s, %4/s
</source>
        <translation>
            <numerusform>%1：进入临界区 %2 次，用时 %3 秒，%4/秒
</numerusform>
        </translation>
    </message>
    <message>
        <source>--%1 was specified more than once; only the last value is used</source>
        <translation>--%1 被指定了多次；仅使用最后一个值</translation>
    </message>
    <message>
        <source>diagnose: </source>
        <translation>诊断：</translation>
    </message>
    <message>
        <source>release only if the lock still expires at this time, or has no TTL (never). Specify once for all keys, or once per key</source>
        <translation>仅当锁仍在此时间过期或没有 TTL（never）时才释放。可为所有键指定一次，或为每个键各指定一次</translation>
    </message>
    <message>
        <source>do not include the other keys of a multi-key lock</source>
        <translation>不包含多键锁的其他键</translation>
    </message>
    <message>
        <source>--expect-expiry requires --expect-token</source>
        <translation>--expect-expiry 需要 --expect-token</translation>
    </message>
    <message>
        <source>specify --expect-expiry once for all keys or once per key</source>
        <translation>请为所有键指定一次 --expect-expiry，或为每个键各指定一次</translation>
    </message>
    <message>
        <source>GROUP</source>
        <translation>分组</translation>
    </message>
    <message>
        <source>ROLE</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>USUAL HOLD</source>
        <translation>通常持有时间</translation>
    </message>
    <message>
        <source>a mark is not a pattern: it applies only to a key that is named exactly %1. For all keys that match, add these lines to %2:</source>
        <translation>标记不是模式：它只适用于名称恰好为 %1 的键。如需应用于所有匹配的键，请将以下几行添加到 %2：</translation>
    </message>
    <message>
        <source>lock groups declared: %1</source>
        <translation>已声明的锁分组：%1</translation>
    </message>
    <message>
        <source>list past problems with their holders, waiters and endings</source>
        <translation>列出过去的问题及其持有者、等待者和结束方式</translation>
    </message>
    <message>
        <source>--incidents cannot be used with --stats, --holder or --out</source>
        <translation>--incidents 不能与 --stats、--holder 或 --out 同时使用</translation>
    </message>
    <message>
        <source>no matching incidents were recorded. Exports and recordings from version 0.3.0 or earlier contain none</source>
        <translation>没有记录到匹配的故障。导出文件以及 0.3.0 及更早版本的记录不包含故障</translation>
    </message>
    <message>
        <source>label the hold times of the N busiest lock groups; the metrics then contain key names</source>
        <translation>为最繁忙的 N 个锁组的持有时长添加标签；指标中将包含键名</translation>
    </message>
    <message>
        <source>--metrics-groups requires --metrics</source>
        <translation>--metrics-groups 需要 --metrics</translation>
    </message>
    <message>
        <source>group by holder, name or activity; Enter opens a group</source>
        <translation>按持有者、名称或活动分组；按 Enter 打开分组</translation>
    </message>
    <message>
        <source>No locks have been seen yet.</source>
        <translation>尚未发现任何锁。</translation>
    </message>
    <message>
        <source>Enter open   Tab show holders, names or activity   Esc back</source>
        <translation>Enter 打开   Tab 显示持有者、名称或活动   Esc 返回</translation>
    </message>
    <message>
        <source>offer history and alerts to --recorder on this Unix socket, and accept silences</source>
        <translation>通过此 Unix 套接字向 --recorder 提供历史和告警，并接受静默规则</translation>
    </message>
    <message>
        <source>sharing on %1</source>
        <translation>正在通过 %1 共享</translation>
    </message>
    <message>
        <source>Current incident from the recorder. %1</source>
        <translation>录制器报告的当前故障。%1</translation>
    </message>
    <message>
        <source>Earlier incident from the recorder. %1</source>
        <translation>录制器报告的较早故障。%1</translation>
    </message>
    <message>
        <source>The recorder has more incidents. Run history --incidents to list them.</source>
        <translation>录制器还记录了更多故障。运行 history --incidents 可列出这些故障。</translation>
    </message>
    <message>
        <source>The recorder&apos;s alert %1 is firing: %2</source>
        <translation>录制器的告警 %1 正在触发：%2</translation>
    </message>
    <message>
        <source>no running recorder or window reads %1. To silence the alerts of a service, name its socket with --recorder</source>
        <translation>没有正在运行的录制器或窗口读取 %1。要静默某个服务的告警，请用 --recorder 指定其套接字</translation>
    </message>
    <message>
        <source>the silence applies only to this account; the shared recorder has not received it</source>
        <translation>此静默规则仅对当前账户生效；共享录制器没有收到它</translation>
    </message>
    <message>
        <source>%1. The command continues without the recorder</source>
        <translation>%1。命令将在不使用录制器的情况下继续</translation>
    </message>
    <message>
        <source>Connecting to the recorder</source>
        <translation>正在连接录制器</translation>
    </message>
    <message>
        <source>the recorder watches %1; Lockscope cannot confirm that this is the same server</source>
        <translation>录制器监视的是 %1；Lockscope 无法确认这是同一台服务器</translation>
    </message>
    <message>
        <source>the recorder&apos;s clock differs from this computer&apos;s by %1</source>
        <translation>录制器的时钟与本机相差 %1</translation>
    </message>
    <message>
        <source>Fetching the recorder&apos;s history</source>
        <translation>正在获取录制器的历史</translation>
    </message>
    <message>
        <source>incomplete: only the history since %1 was fetched from the recorder. Use --since and --until to select an earlier period</source>
        <translation>不完整：只从录制器获取了 %1 以来的历史。请用 --since 和 --until 选择更早的时段</translation>
    </message>
    <message>
        <source>the recorder refused the silence: %1</source>
        <translation>录制器拒绝了此静默规则：%1</translation>
    </message>
    <message>
        <source>the recorder did not confirm the silence. Run the alerts command to see whether it was saved</source>
        <translation>录制器没有确认此静默规则。请运行 alerts 命令查看它是否已保存</translation>
    </message>
    <message>
        <source>use a shared recorder&apos;s history and alerts: a socket, ssh:// or kube://</source>
        <translation>使用共享录制器的历史和告警：套接字、ssh:// 或 kube://</translation>
    </message>
    <message>
        <source>found so far: %1  %2  %3</source>
        <translation>目前发现：%1  %2  %3</translation>
    </message>
    <message>
        <source>action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>list the actions that operators have announced</source>
        <translation>列出运维人员已通告的操作</translation>
    </message>
    <message>
        <source>--actions cannot be used with --incidents, --stats, --holder, --family or --out</source>
        <translation>--actions 不能与 --incidents、--stats、--holder、--family 或 --out 同时使用</translation>
    </message>
    <message>
        <source>no matching announcements were recorded. The recorder needs permission to subscribe to %1, and exports contain none</source>
        <translation>没有记录到匹配的通告。录制器需要订阅 %1 的权限，且导出的文件不包含通告</translation>
    </message>
    <message>
        <source>Announced: %1</source>
        <translation>通告：%1</translation>
    </message>
    <message>
        <source>a KEY</source>
        <translation>KEY</translation>
    </message>
    <message>
        <source>--arm (the server is in production)</source>
        <translation>--arm（该服务器属于生产环境）</translation>
    </message>
    <message>
        <source>--yes (no terminal is available for confirmation)</source>
        <translation>--yes（没有可用于确认的终端）</translation>
    </message>
    <message>
        <source>%1 requires %2</source>
        <translation>%1 需要 %2</translation>
    </message>
    <message>
        <source>; </source>
        <comment>between list items</comment>
        <translation>；</translation>
    </message>
    <message>
        <source>production connections are saved as read-only. To allow releases with --arm, remove the connection and add it again with --writable</source>
        <translation>生产连接会保存为只读。要允许通过 --arm 释放锁，请删除该连接，再使用 --writable 重新添加</translation>
    </message>
    <message>
        <source>save a production connection as writable; each write still requires --arm</source>
        <translation>将生产连接保存为可写；每次写入仍需要 --arm</translation>
    </message>
    <message>
        <source>--writable requires &apos;connections add&apos;, and cannot be used together with --read-only</source>
        <translation>--writable 只能用于“connections add”，且不能与 --read-only 同时使用</translation>
    </message>
    <message>
        <source>--token T or --token-file FILE</source>
        <translation>--token T 或 --token-file FILE</translation>
    </message>
    <message>
        <source>one of KEY, --match GLOB or --filter TEXT</source>
        <translation>KEY、--match GLOB 或 --filter TEXT 之一</translation>
    </message>
    <message>
        <source>--expect-token (the token used to take over the lock)</source>
        <translation>--expect-token（接管锁时使用的令牌）</translation>
    </message>
    <message>
        <source>--expect-token T or --any-token</source>
        <translation>--expect-token T 或 --any-token</translation>
    </message>
    <message>
        <source>--new-token (the token to restore)</source>
        <translation>--new-token（要恢复的令牌）</translation>
    </message>
    <message>
        <source>a numeric AUDIT_ID</source>
        <translation>数字形式的 AUDIT_ID</translation>
    </message>
    <message>
        <source>to identify the holder and the waiters, run: %1</source>
        <translation>要确定持有者和等待者，请运行：%1</translation>
    </message>
    <message>
        <source>next</source>
        <translation>下一步</translation>
    </message>
    <message>
        <source>Connection options</source>
        <translation>连接选项</translation>
    </message>
    <message>
        <source>find out which locks block work, and who holds them</source>
        <translation>查明哪些锁阻塞了工作，以及它们的持有者</translation>
    </message>
    <message>
        <source>More help</source>
        <translation>更多帮助</translation>
    </message>
    <message>
        <source>a command&apos;s options and examples</source>
        <translation>命令的选项和示例</translation>
    </message>
    <message>
        <source>--uri, --kube, passwords and redis-cli&apos;s options</source>
        <translation>--uri、--kube、密码和 redis-cli 的选项</translation>
    </message>
    <message>
        <source>--match, --family and the load on the server</source>
        <translation>--match、--family 和服务器负载</translation>
    </message>
    <message>
        <source>the filter syntax</source>
        <translation>筛选语法</translation>
    </message>
    <message>
        <source>Scanning options</source>
        <translation>扫描选项</translation>
    </message>
    <message>
        <source>See also: lockscope-cli help, help connection and help scanning.</source>
        <translation>另请参阅：lockscope-cli help、help connection 和 help scanning。</translation>
    </message>
    <message>
        <source>%1 requires --yes when no terminal is available for confirmation</source>
        <translation>没有可用于确认的终端时，%1 需要 --yes</translation>
    </message>
    <message>
        <source>%1 was reloaded</source>
        <translation>已重新加载 %1</translation>
    </message>
    <message>
        <source>a MATCH after silence (a rule name, or a filter such as &apos;orders:*&apos;)</source>
        <translation>silence 之后的 MATCH（规则名称，或 &apos;orders:*&apos; 这样的筛选条件）</translation>
    </message>
    <message>
        <source>--actions cannot be used with --in. Use history --actions instead</source>
        <translation>--actions 不能与 --in 同时使用。请改用 history --actions</translation>
    </message>
    <message>
        <source>include the actions that operators announce in the event stream</source>
        <translation>在事件流中包含运维人员通告的操作</translation>
    </message>
    <message>
        <source>find the locks of a job by its name, and show what happened to them</source>
        <translation>按任务名称查找锁，并显示其事件经过</translation>
    </message>
    <message>
        <source>observation time (default: 70s on a terminal, otherwise 45s; at most 5m)</source>
        <translation>观察时间（默认：终端上为 70s，其他情况为 45s；最长 5m）</translation>
    </message>
    <message>
        <source>also report what was recorded since then, such as 03:12 or 2h (default: 15m)</source>
        <translation>同时报告自该时间起录制到的内容，例如 03:12 或 2h（默认：15m）</translation>
    </message>
    <message>
        <source>more than %1 locks match. Use --match to export them</source>
        <translation>匹配的锁超过 %1 个。请使用 --match 导出</translation>
    </message>
    <message>
        <source>What happened:</source>
        <translation>事件经过：</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Seen by an earlier diagnosis. %1</source>
        <translation>由之前的诊断发现。%1</translation>
    </message>
    <message>
        <source>to log in as an ACL user other than default, add --user NAME</source>
        <translation>如需以 default 以外的 ACL 用户登录，请添加 --user NAME</translation>
    </message>
    <message>
        <source>select the locks that have this job or lock name, ignoring case and separators</source>
        <translation>选择具有此任务名或锁名的锁，忽略大小写和分隔符</translation>
    </message>
    <message>
        <source>--name cannot be used with a key or a pattern</source>
        <translation>--name 不能与键或模式同时使用</translation>
    </message>
    <message>
        <source>--name must contain a letter or a digit</source>
        <translation>--name 必须包含字母或数字</translation>
    </message>
    <message>
        <source>the server rejected the default user, so the login in $LOCKSCOPE_URI is used</source>
        <translation>服务器拒绝了 default 用户，因此改用 $LOCKSCOPE_URI 中的登录信息</translation>
    </message>
    <message>
        <source>matching so far: %1</source>
        <translation>目前匹配到：%1</translation>
    </message>
    <message>
        <source>not all key names were searched for the name</source>
        <translation>未能在所有键名中搜索该名称</translation>
    </message>
    <message>
        <source>not all of the recording was searched</source>
        <translation>未能搜索全部记录</translation>
    </message>
    <message>
        <source>Press Enter to finish.</source>
        <translation>按 Enter 结束。</translation>
    </message>
    <message>
        <source>unverified so far: %1  %2</source>
        <translation>目前未验证：%1  %2</translation>
    </message>
    <message>
        <source>no recorded key, job name or field matches &quot;%1&quot; in this period</source>
        <translation>此时间段内没有与“%1”匹配的已记录键、任务名或字段</translation>
    </message>
    <message>
        <source>no lock has the key &quot;%1&quot;. Use --name to select the locks with that name: %2</source>
        <translation>没有键为“%1”的锁。请使用 --name 选择具有该名称的锁：%2</translation>
    </message>
    <message>
        <source>the name &quot;%1&quot; matches: %2</source>
        <translation>名称“%1”匹配：%2</translation>
    </message>
    <message>
        <source>keys with a similar name:</source>
        <translation>名称相似的键：</translation>
    </message>
    <message>
        <source>The shared recorder is unavailable</source>
        <translation>共享录制器不可用</translation>
    </message>
    <message>
        <source>Unverified</source>
        <translation>未验证</translation>
    </message>
    <message>
        <source>
To send alerts to a webhook, add these lines to
%1:
</source>
        <translation>
要将告警发送到 Webhook，请将以下几行添加到
%1：
</translation>
    </message>
    <message>
        <source>Then test the hook, and start the recorder, which evaluates the rules:
</source>
        <translation>然后测试该钩子，并启动负责评估规则的录制器：
</translation>
    </message>
    <message>
        <source>
The bundled hooks are webhook, slack, pagerduty, alertmanager and mail. Each has
--help. If a program in PATH has the same name, give the hook&apos;s full path in
%1
</source>
        <translation>
自带的钩子有 webhook、slack、pagerduty、alertmanager 和 mail，均支持 --help。
如果 PATH 中有同名程序，请写出钩子的完整路径。钩子位于
%1
</translation>
    </message>
    <message>
        <source>no hooks are defined in %1</source>
        <translation>%1 中未定义任何钩子</translation>
    </message>
    <message>
        <source>
The connections are saved in
%1
</source>
        <translation>
连接保存在
%1
</translation>
    </message>
    <message>
        <source>
To declare what is normal for some keys, add lines like these to
%1:
</source>
        <translation>
要声明某些键的正常行为，请将类似下面的几行添加到
%1：
</translation>
    </message>
    <message>
        <source>The roles are mutex, leader, schedule, queued_job, throttle and none.
</source>
        <translation>可用的角色有 mutex、leader、schedule、queued_job、throttle 和 none。
</translation>
    </message>
    <message>
        <source>%1: no such file. Lockscope reads %2</source>
        <translation>%1：文件不存在。Lockscope 读取的是 %2</translation>
    </message>
    <message>
        <source>Lockscope reads %1, not this file. Copy the file there, or pass --families-file.</source>
        <translation>Lockscope 读取的是 %1，而不是此文件。请将文件复制到该位置，或使用 --families-file。</translation>
    </message>
    <message>
        <source>run a private server with demo locks, and print its URI</source>
        <translation>运行带演示锁的私有服务器，并输出其 URI</translation>
    </message>
    <message>
        <source>practice for half an hour; run other commands in a second terminal</source>
        <translation>练习半小时；在另一个终端中运行其他命令</translation>
    </message>
    <message>
        <source>save the URI for a script</source>
        <translation>保存 URI 供脚本使用</translation>
    </message>
    <message>
        <source>stop after this duration (default: run until Ctrl+C)</source>
        <translation>经过此时长后停止（默认：运行到按下 Ctrl+C）</translation>
    </message>
    <message>
        <source>sandbox starts its own server, and takes no --uri, --connection or --kube</source>
        <translation>sandbox 会启动自己的服务器，不接受 --uri、--connection 或 --kube</translation>
    </message>
    <message>
        <source>The sandbox is running. Ctrl+C stops it and deletes its data. In another terminal, run:</source>
        <translation>沙箱正在运行。按 Ctrl+C 可停止并删除其数据。请在另一个终端中运行：</translation>
    </message>
    <message>
        <source>%1 deletions of another client&apos;s lock, </source>
        <translation>%1 次删除其他客户端的锁，</translation>
    </message>
    <message>
        <source>VIOLATED: %1 overlaps, %2 lost updates, %3%4 orphans, %5 other violations (%6 in total)
</source>
        <translation>出现违规：%1 次重叠，%2 次更新丢失，%3%4 个孤儿锁，%5 次其他违规，共 %6 次
</translation>
    </message>
    <message>
        <source>keep a demo server running to practice on</source>
        <translation>保持演示服务器运行，以供练习</translation>
    </message>
    <message>
        <source>--family %1 requires a single --uri, because multiple masters are treated as a Redlock</source>
        <translation>--family %1 只能与一个 --uri 一起使用，因为多个主节点会被视为 Redlock</translation>
    </message>
    <message>
        <source>to acquire a lock, set --family to %1 or redlock, not &apos;%2&apos;</source>
        <translation>获取锁时，--family 应设为 %1 或 redlock，而不是“%2”</translation>
    </message>
    <message>
        <source>if the server is unreachable at startup, report the outage and keep retrying instead of exiting</source>
        <translation>如果启动时无法连接服务器，则报告中断并持续重试，而不是退出</translation>
    </message>
    <message>
        <source>LISTED</source>
        <translation>列为锁</translation>
    </message>
    <message>
        <source>No keys match any declared lock family or group.</source>
        <translation>没有键与已声明的锁组件或锁分组匹配。</translation>
    </message>
    <message>
        <source>no key on this server belongs to the group %1</source>
        <translation>此服务器上没有属于锁分组 %1 的键</translation>
    </message>
    <message>
        <source>show which keys on the server match the declared families and groups</source>
        <translation>显示服务器上哪些键与已声明的锁组件和锁分组匹配</translation>
    </message>
    <message>
        <source>Unverified: %1</source>
        <translation>未验证：%1</translation>
    </message>
    <message>
        <source>file not found (expected at %1)</source>
        <translation>未找到文件（预期路径：%1）</translation>
    </message>
    <message>
        <source>FAILED: %1</source>
        <translation>失败：%1</translation>
    </message>
    <message>
        <source>Observing %1</source>
        <translation>正在观察 %1</translation>
    </message>
    <message>
        <source>check a lock for mistakes, and test it under load</source>
        <translation>检查锁是否有错误，并在负载下测试它</translation>
    </message>
    <message>
        <source>observe this lock&apos;s group without writing, test its TTL and hold times on a sandbox, and propose a TTL</source>
        <translation>以只读方式观察此锁所在的组，在沙箱中测试其 TTL 和持有时间，并建议一个 TTL</translation>
    </message>
    <message>
        <source>longest observation time for --like (default: 20s)</source>
        <translation>--like 的最长观察时间（默认：20s）</translation>
    </message>
    <message>
        <source>--check-adapter and --%1 cannot be used together</source>
        <translation>--check-adapter 和 --%1 不能同时使用</translation>
    </message>
    <message>
        <source>how long each client holds a lock (default: 1ms..5ms)</source>
        <translation>每个客户端持有锁的时长（默认：1ms..5ms）</translation>
    </message>
    <message>
        <source>write the results of the checks and the load to FILE as JUnit XML</source>
        <translation>将检查和负载的结果以 JUnit XML 格式写入 FILE</translation>
    </message>
    <message>
        <source>run only the load, without checking the lock&apos;s properties first</source>
        <translation>只运行负载，不先检查锁的性质</translation>
    </message>
    <message>
        <source>exit with code 4 if any check fails, and with code 5 after a remark or an anti-pattern</source>
        <translation>任何检查失败时以退出码 4 退出，出现备注或反模式时以退出码 5 退出</translation>
    </message>
    <message>
        <source>exit with code 0 only for this verdict: &apos;held&apos; (no violations, and every fault was injected) or &apos;violated&apos;</source>
        <translation>仅在得到此结论时以退出码 0 退出：&apos;held&apos;（没有违规，且所有故障均已注入）或 &apos;violated&apos;</translation>
    </message>
    <message>
        <source>--observe requires --like</source>
        <translation>--observe 需要 --like</translation>
    </message>
    <message>
        <source>--like requires the key of a lock</source>
        <translation>--like 需要一个锁的键</translation>
    </message>
    <message>
        <source>--like and --%1 cannot be used together</source>
        <translation>--like 和 --%1 不能同时使用</translation>
    </message>
    <message>
        <source>With these options, a failed check changes the exit code only with --fail-on-findings.</source>
        <translation>使用这些选项时，只有加上 --fail-on-findings，失败的检查才会改变退出码。</translation>
    </message>
    <message>
        <source>Load:</source>
        <translation>负载：</translation>
    </message>
    <message>
        <source>Checks: %1</source>
        <translation>检查：%1</translation>
    </message>
    <message>
        <source>checks finished: %1 of %2</source>
        <translation>已完成的检查：%1 项，共 %2 项</translation>
    </message>
    <message>
        <source>recorded from %1 to %2</source>
        <translation>记录于 %1 至 %2</translation>
    </message>
    <message>
        <source>there is another recording for this server. To read it, add --in %1</source>
        <translation>此服务器还有另一份记录。要读取它，请添加 --in %1</translation>
    </message>
</context>
<context>
    <name>lockscope::CommandBox</name>
    <message>
        <source>Show the e&amp;xact command</source>
        <translation>显示完整命令(&amp;X)</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy the command for use in a shell</source>
        <translation>复制命令以在 shell 中使用</translation>
    </message>
    <message>
        <source>Exact command</source>
        <translation>确切的命令</translation>
    </message>
    <message>
        <source>The commands for the other locks are not shown.</source>
        <translation>未显示其余锁的命令。</translation>
    </message>
</context>
<context>
    <name>lockscope::CompareModel</name>
    <message numerus="yes">
        <source>%Ln clients</source>
        <translation>
            <numerusform>%Ln 个客户端</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys</source>
        <translation>
            <numerusform>%Ln 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln faults</source>
        <translation>
            <numerusform>%Ln 个故障</numerusform>
        </translation>
    </message>
    <message>
        <source>run %1, %2</source>
        <translation>运行 %1，%2</translation>
    </message>
    <message>
        <source>not run yet</source>
        <translation>尚未运行</translation>
    </message>
    <message>
        <source>held</source>
        <translation>守住</translation>
    </message>
    <message>
        <source>Strategy</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>Sections/s</source>
        <translation>临界区/秒</translation>
    </message>
    <message>
        <source>Acquire p99, ms</source>
        <translation>加锁 p99（毫秒）</translation>
    </message>
    <message>
        <source>Attempts/section</source>
        <translation>尝试/临界区</translation>
    </message>
    <message>
        <source>Fairness</source>
        <translation>公平性</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>%1 sections/s scheduled</source>
        <translation>计划每秒 %1 个临界区</translation>
    </message>
    <message numerus="yes">
        <source>%Ln interleaved runs</source>
        <translation>
            <numerusform>%Ln 次交替运行</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 violations</source>
        <translation>
            <numerusform>%1 次违规</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>violations in %1 of %2 runs</source>
        <translation>
            <numerusform>%2 次运行中有 %1 次出现违规</numerusform>
        </translation>
    </message>
    <message>
        <source>From</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>未测试</translation>
    </message>
    <message>
        <source>not injected: %1</source>
        <translation>未注入：%1</translation>
    </message>
    <message>
        <source>stalled</source>
        <translation>已停滞</translation>
    </message>
    <message>
        <source>hold time: %1 to %2</source>
        <translation>持有时长：%1 至 %2</translation>
    </message>
    <message>
        <source>failed checks: %1</source>
        <translation>失败的检查：%1 项</translation>
    </message>
</context>
<context>
    <name>lockscope::ComparePage</name>
    <message>
        <source>&amp;Compare</source>
        <translation>比较(&amp;C)</translation>
    </message>
    <message>
        <source>Stop comp&amp;aring</source>
        <translation>停止比较(&amp;A)</translation>
    </message>
    <message>
        <source>Export comparison…</source>
        <translation>导出比较…</translation>
    </message>
    <message>
        <source>Strategies to compare</source>
        <translation>要比较的策略</translation>
    </message>
    <message>
        <source>Strategies</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>Strategies and runs</source>
        <translation>策略与运行</translation>
    </message>
    <message numerus="yes">
        <source>%Ln runs</source>
        <translation>
            <numerusform>%Ln 次运行</numerusform>
        </translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>导出比较结果</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Runs per strategy</source>
        <translation>每种策略的运行次数</translation>
    </message>
    <message>
        <source>Runs per strategy:</source>
        <translation>每种策略的运行次数：</translation>
    </message>
    <message>
        <source>Metric to plot</source>
        <translation>要绘制的指标</translation>
    </message>
    <message>
        <source>Select at least two strategies</source>
        <translation>请至少选择两种策略</translation>
    </message>
    <message>
        <source>Comparison finished. Strategies with violations: %1.</source>
        <translation>比较完成。出现违规的策略：%1。</translation>
    </message>
    <message>
        <source>Comparison finished. No strategy had violations.</source>
        <translation>比较完成。所有策略均未出现违规。</translation>
    </message>
    <message>
        <source>The comparison was exported.</source>
        <translation>比较结果已导出。</translation>
    </message>
    <message>
        <source>Comparison progress</source>
        <translation>比较进度</translation>
    </message>
    <message>
        <source>All strategies use the same load and fault settings. Runs are interleaved so that changes in machine load affect all strategies equally. Single-server strategies use only one master.</source>
        <translation>所有策略使用相同的负载和故障设置。各策略交替运行，使机器负载的波动对各策略的影响一致。单服务器策略只使用一个主节点。</translation>
    </message>
    <message>
        <source>Comparison results and this session&apos;s runs</source>
        <translation>比较结果与本次会话的运行记录</translation>
    </message>
    <message>
        <source>Running test %1 of %2: %3</source>
        <translation>正在进行第 %1 次运行（共 %2 次）：%3</translation>
    </message>
    <message>
        <source>Values are means with 95% confidence intervals (Student&apos;s t-distribution). Select rows to show only those rows in the chart.</source>
        <translation>均值及 95% 置信区间（t 分布）。选中若干行后，图表只显示这些行。</translation>
    </message>
    <message>
        <source>You cannot start a comparison while a test is running or the settings are invalid.</source>
        <translation>测试运行期间或设置无效时，无法开始比较。</translation>
    </message>
    <message>
        <source>Stopped. The results include only completed runs.</source>
        <translation>已停止。结果仅包含已完成的运行。</translation>
    </message>
    <message>
        <source>Comparison finished. A strategy failed its checks; run it alone for details.</source>
        <translation>比较完成。有策略未通过检查；单独运行该策略可查看详情。</translation>
    </message>
    <message>
        <source>Comparison finished. A strategy stalled or was not tested.</source>
        <translation>比较完成。有策略停滞或未经测试。</translation>
    </message>
</context>
<context>
    <name>lockscope::ComparePlot</name>
    <message>
        <source>Comparison</source>
        <translation>比较</translation>
    </message>
</context>
<context>
    <name>lockscope::CompletenessStrip</name>
    <message numerus="yes">
        <source>%1 of about %2 keys scanned</source>
        <translation>
            <numerusform>已扫描 %1 个键（共约 %2 个）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 keys scanned</source>
        <translation>
            <numerusform>已扫描 %1 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>Outdated</source>
        <translation>已过时</translation>
    </message>
    <message>
        <source>Partial</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>on replicas</source>
        <translation>在副本上扫描</translation>
    </message>
    <message>
        <source>on replica %1</source>
        <translation>在副本 %1 上扫描</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>轮询</translation>
    </message>
    <message>
        <source>no keys scanned yet</source>
        <translation>尚未扫描任何键</translation>
    </message>
    <message>
        <source>scan %1</source>
        <translation>第 %1 轮扫描</translation>
    </message>
    <message numerus="yes">
        <source>%1 databases skipped</source>
        <translation>
            <numerusform>已跳过 %1 个数据库</numerusform>
        </translation>
    </message>
    <message>
        <source>Scan progress</source>
        <translation>扫描进度</translation>
    </message>
    <message numerus="yes">
        <source>Paused · %Ln changes pending</source>
        <translation>
            <numerusform>已暂停 · %Ln 项变更待显示</numerusform>
        </translation>
    </message>
    <message>
        <source>No reply for %1</source>
        <translation>已 %1没有响应</translation>
    </message>
    <message>
        <source>Partial, scanning</source>
        <translation>不完整，正在扫描</translation>
    </message>
    <message>
        <source>The server is not responding. The data shown is %1 old.</source>
        <translation>服务器没有响应。当前显示的是 %1前的数据。</translation>
    </message>
    <message>
        <source>updated live since the last scan; released locks cannot be distinguished from expired ones</source>
        <translation>自上次扫描起实时更新；无法区分锁是被释放还是过期</translation>
    </message>
    <message>
        <source>last full scan %1 ago</source>
        <translation>上次完整扫描于 %1前</translation>
    </message>
    <message>
        <source>this user cannot read %1 of the keys</source>
        <translation>此用户无法读取其中 %1 个键</translation>
    </message>
    <message>
        <source>The number of locks that have changed since you paused the table. To resume, focus the table and press Space.</source>
        <translation>暂停表格后发生变化的锁的数量。在表格中按空格键可恢复更新。</translation>
    </message>
    <message>
        <source>scanned on the master, not on a replica</source>
        <translation>在主节点而非副本上扫描</translation>
    </message>
    <message>
        <source>changes made since %1 may be missing</source>
        <translation>%1 以来的变化可能有遗漏</translation>
    </message>
    <message>
        <source>Similar keys sampled</source>
        <translation>已对相似键抽样</translation>
    </message>
    <message>
        <source>Scan finished</source>
        <translation>扫描已完成</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionControl</name>
    <message>
        <source>Lockscope</source>
        <translation>Lockscope</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Show effects…</source>
        <translation>查看影响…</translation>
    </message>
    <message>
        <source>history</source>
        <translation>历史</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionDialogs</name>
    <message>
        <source>Another program is updating the connections. Try again.</source>
        <translation>另一个程序正在更新连接列表，请重试。</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionEditor</name>
    <message>
        <source>New connection</source>
        <translation>新建连接</translation>
    </message>
    <message>
        <source>Edit connection</source>
        <translation>编辑连接</translation>
    </message>
    <message>
        <source>Not specified</source>
        <translation>未指定</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>开发</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>预发布</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产</translation>
    </message>
    <message>
        <source>for example: pass show redis/orders</source>
        <translation>例如：pass show redis/orders</translation>
    </message>
    <message>
        <source>&amp;Group:</source>
        <translation>分组(&amp;G)：</translation>
    </message>
    <message>
        <source>En&amp;vironment:</source>
        <translation>环境(&amp;V)：</translation>
    </message>
    <message>
        <source>Pass&amp;word:</source>
        <translation>密码(&amp;W)：</translation>
    </message>
    <message>
        <source>N&amp;ote:</source>
        <translation>备注(&amp;O)：</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Test the connection</source>
        <translation>测试连接(&amp;T)</translation>
    </message>
    <message>
        <source>N&amp;ame:</source>
        <translation>名称(&amp;A)：</translation>
    </message>
    <message>
        <source>&amp;Read-only: refuse all writes</source>
        <translation>只读：拒绝所有写入(&amp;R)</translation>
    </message>
    <message>
        <source>Stored in the system keychain</source>
        <translation>保存在系统密钥环中</translation>
    </message>
    <message>
        <source>Ask when needed</source>
        <translation>需要时询问</translation>
    </message>
    <message>
        <source>From a command</source>
        <translation>通过命令获取</translation>
    </message>
    <message>
        <source>No password</source>
        <translation>无密码</translation>
    </message>
    <message>
        <source>for example orders-production</source>
        <translation>例如 orders-production</translation>
    </message>
    <message>
        <source>for example: 10m, or off</source>
        <translation>例如：10m 或 off</translation>
    </message>
    <message>
        <source>for example: 0,3-5 or all; default: the database above</source>
        <translation>例如：0,3-5 或 all；默认：上面的数据库</translation>
    </message>
    <message>
        <source>for example: lock:* jobs:*; default: detect locks automatically</source>
        <translation>例如：lock:* jobs:*；默认：自动识别锁</translation>
    </message>
    <message>
        <source>Refresh interval:</source>
        <translation>刷新间隔：</translation>
    </message>
    <message>
        <source>Databases to watch:</source>
        <translation>要监视的数据库：</translation>
    </message>
    <message>
        <source>Key patterns:</source>
        <translation>键模式：</translation>
    </message>
    <message>
        <source>enter a name for the connection</source>
        <translation>请输入连接名称</translation>
    </message>
    <message>
        <source>enter the command that prints the password</source>
        <translation>请输入用于输出密码的命令</translation>
    </message>
    <message>
        <source>The password is not stored. Lockscope asks for it when the server requires one.</source>
        <translation>不保存密码。服务器要求密码时，Lockscope 会提示输入。</translation>
    </message>
    <message>
        <source>The server accepts connections without a password.</source>
        <translation>服务器接受无密码的连接。</translation>
    </message>
    <message>
        <source>The Sentinel password could not be saved: %1</source>
        <translation>无法保存 Sentinel 密码：%1</translation>
    </message>
    <message>
        <source>The password could not be stored: %1</source>
        <translation>无法保存密码：%1</translation>
    </message>
    <message>
        <source>Select another password source and save again.</source>
        <translation>请选择其他密码来源，然后重新保存。</translation>
    </message>
    <message>
        <source>optional; use a slash to nest groups, as in Europe/Shops</source>
        <translation>可选；使用斜杠可嵌套分组，例如 Europe/Shops</translation>
    </message>
    <message>
        <source>How often the password command is rerun. Open connections reauthenticate with the new password.</source>
        <translation>重新运行密码命令的间隔。已打开的连接会使用新密码重新认证。</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>Password command</source>
        <translation>密码命令</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Uses keyspace notifications if they are enabled. Otherwise, falls back to client tracking and then to polling.</source>
        <translation>如果已启用键空间通知，则使用通知；否则回退到客户端跟踪，仍不可用时再回退到轮询。</translation>
    </message>
    <message>
        <source>Keyspace notifications</source>
        <translation>键空间通知</translation>
    </message>
    <message>
        <source>Client tracking</source>
        <translation>客户端跟踪</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>轮询</translation>
    </message>
    <message>
        <source>Change detection:</source>
        <translation>变更检测：</translation>
    </message>
    <message>
        <source>used for this session only; not stored</source>
        <translation>仅本次使用，不会保存</translation>
    </message>
    <message>
        <source>Clear the field and save again. Lockscope will ask for the password when it connects.</source>
        <translation>请清空该字段后重新保存。Lockscope 会在连接时询问密码。</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>&amp;Save and connect</source>
        <translation>保存并连接(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>The connection was not saved.</source>
        <translation>连接未保存。</translation>
    </message>
    <message>
        <source>Interpreted as %1</source>
        <translation>解析为 %1</translation>
    </message>
    <message>
        <source>Reports whether each lock expired or was released. Falls back to polling if notifications are off.</source>
        <translation>报告每个锁是过期还是被释放。如果通知已关闭，则回退到轮询。</translation>
    </message>
    <message>
        <source>only needed if you save the connection; for example, orders-production</source>
        <translation>仅保存连接时需要，例如 orders-production</translation>
    </message>
    <message>
        <source>Password source:</source>
        <translation>密码来源：</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>更多选项</translation>
    </message>
    <message>
        <source>This build of Lockscope has no keychain support, so it stores no passwords. Enter the password when you connect, or use a password command.</source>
        <translation>此版本的 Lockscope 在构建时未包含密钥环支持，因此不会保存密码。请在连接时输入密码，或使用密码命令。</translation>
    </message>
    <message>
        <source>Press Esc again to discard your changes.</source>
        <translation>再按一次 Esc 将放弃更改。</translation>
    </message>
    <message>
        <source>Scans the keyspace repeatedly instead of subscribing to events. Briefly held locks may be missed.</source>
        <translation>反复扫描键空间，不订阅事件。可能遗漏持有时间很短的锁。</translation>
    </message>
    <message>
        <source>The password is not stored in the connections file. lockscope-cli cannot read the keychain, so use a password command instead if you also need this connection in the CLI.</source>
        <translation>密码不保存在连接文件中。lockscope-cli 无法读取密钥环，因此如果还要在命令行中使用此连接，请改用密码命令。</translation>
    </message>
    <message>
        <source>The command runs without a shell and must print the password as the first line of its output. The command itself is stored in the connections file, so do not include secrets in it.</source>
        <translation>该命令不通过 shell 运行，输出的第一行必须是密码。命令本身会保存在连接文件中，请勿在其中包含敏感信息。</translation>
    </message>
    <message>
        <source>Lockscope remembers this setting for this server. Production servers are read-only unless you enable writes.</source>
        <translation>Lockscope 会记住该服务器的此项设置。除非启用写入，否则生产服务器为只读。</translation>
    </message>
    <message>
        <source>This method puts the least load on the server and does not require the CONFIG command. Releases and expirations are inferred.</source>
        <translation>此方式对服务器造成的负载最小，且不需要 CONFIG 命令。释放和过期事件为推断结果。</translation>
    </message>
    <message>
        <source>password saved; type to replace it</source>
        <translation>密码已保存；在此输入可替换</translation>
    </message>
    <message>
        <source>for example: ssh://ops-1/run/lockscope/orders.sock</source>
        <translation>例如：ssh://ops-1/run/lockscope/orders.sock</translation>
    </message>
    <message>
        <source>Shared recorder:</source>
        <translation>共享录制器：</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionFields</name>
    <message>
        <source>Encrypt with T&amp;LS</source>
        <translation>用 TLS 加密(&amp;L)</translation>
    </message>
    <message>
        <source>Unix socket</source>
        <translation>Unix 套接字</translation>
    </message>
    <message>
        <source>Sentinel</source>
        <translation>Sentinel</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>Quorum of independent masters</source>
        <translation>独立主节点组成的法定多数组</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>host:port, host:port</source>
        <translation>host:port, host:port</translation>
    </message>
    <message>
        <source>default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>&amp;URI:</source>
        <translation>URI(&amp;U)：</translation>
    </message>
    <message>
        <source>&amp;Kind:</source>
        <translation>类型(&amp;K)：</translation>
    </message>
    <message>
        <source>&amp;Host:</source>
        <translation>主机(&amp;H)：</translation>
    </message>
    <message>
        <source>Socket &amp;path:</source>
        <translation>套接字路径(&amp;P)：</translation>
    </message>
    <message>
        <source>&amp;Nodes:</source>
        <translation>节点(&amp;N)：</translation>
    </message>
    <message>
        <source>&amp;Master name:</source>
        <translation>主节点名称(&amp;M)：</translation>
    </message>
    <message>
        <source>&amp;Database:</source>
        <translation>数据库(&amp;D)：</translation>
    </message>
    <message>
        <source>Us&amp;er:</source>
        <translation>用户(&amp;E)：</translation>
    </message>
    <message>
        <source>CA certificate</source>
        <translation>CA 证书</translation>
    </message>
    <message>
        <source>Client certificate:</source>
        <translation>客户端证书：</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>客户端证书</translation>
    </message>
    <message>
        <source>Client key:</source>
        <translation>客户端密钥：</translation>
    </message>
    <message>
        <source>Client key</source>
        <translation>客户端密钥</translation>
    </message>
    <message>
        <source>Server name (SNI):</source>
        <translation>服务器名称（SNI）：</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>选择…</translation>
    </message>
    <message>
        <source>Choose: %1</source>
        <translation>选择：%1</translation>
    </message>
    <message>
        <source>&amp;Port:</source>
        <translation>端口(&amp;P)：</translation>
    </message>
    <message>
        <source>CA certi&amp;ficate:</source>
        <translation>CA 证书(&amp;F)：</translation>
    </message>
    <message>
        <source>The Sentinels have their own credentials</source>
        <translation>Sentinel 使用单独的凭据</translation>
    </message>
    <message>
        <source>Scan on a repl&amp;ica to reduce load on the master</source>
        <translation>在副本上扫描以降低主节点负载(&amp;I)</translation>
    </message>
    <message>
        <source>Accept an&amp;y certificate (insecure)</source>
        <translation>接受任何证书（不安全）(&amp;Y)</translation>
    </message>
    <message>
        <source>Standalone</source>
        <translation>单机</translation>
    </message>
    <message>
        <source>Lockscope sandbox</source>
        <translation>Lockscope 沙箱</translation>
    </message>
    <message>
        <source>paste an address: redis://user:password@host:port/db, host:port or a redis-cli command</source>
        <translation>粘贴地址：redis://user:password@host:port/db、host:port 或 redis-cli 命令</translation>
    </message>
    <message>
        <source>user@host or an alias from your SSH configuration; default: no SSH</source>
        <translation>user@host 或 SSH 配置中的别名；默认：不使用 SSH</translation>
    </message>
    <message>
        <source>default: the host name</source>
        <translation>默认：主机名</translation>
    </message>
    <message>
        <source>SSH tunnel:</source>
        <translation>SSH 隧道：</translation>
    </message>
    <message>
        <source>default: system certificates</source>
        <translation>默认：系统证书</translation>
    </message>
    <message>
        <source>saved in the desktop keychain</source>
        <translation>已保存在系统密钥环中</translation>
    </message>
    <message>
        <source>Sentinel user:</source>
        <translation>Sentinel 用户：</translation>
    </message>
    <message>
        <source>Sentinel password:</source>
        <translation>Sentinel 密码：</translation>
    </message>
    <message>
        <source>enter at least one node as host:port</source>
        <translation>请以 host:port 形式输入至少一个节点</translation>
    </message>
    <message>
        <source>a quorum requires several masters: host:port, host:port, host:port</source>
        <translation>法定多数组需要多个主节点：host:port, host:port, host:port</translation>
    </message>
    <message>
        <source>the master name configured in Sentinel, for example mymaster</source>
        <translation>Sentinel 中配置的主节点名称，例如 mymaster</translation>
    </message>
    <message>
        <source>Recent servers</source>
        <translation>最近使用的服务器</translation>
    </message>
    <message>
        <source>Uses this machine&apos;s ssh client, your SSH agent and ~/.ssh/config.</source>
        <translation>使用本机的 ssh 客户端、您的 SSH agent 和 ~/.ssh/config。</translation>
    </message>
    <message>
        <source>Locks found on a replica are confirmed on the master before they are shown. If the replica is unreachable or lagging, Lockscope notifies you and scans the master instead.</source>
        <translation>在副本上找到的锁会先经主节点确认再显示。如果副本无法访问或存在复制延迟，Lockscope 会给出提示并改为扫描主节点。</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>Kubernetes:</source>
        <translation>Kubernetes：</translation>
    </message>
    <message>
        <source>All traffic goes through SSH. The SSH login must work without interactive prompts. Host names and addresses are resolved on the SSH host.</source>
        <translation>所有流量都通过 SSH 传输。SSH 必须能够免交互登录。主机名和地址在 SSH 主机上解析。</translation>
    </message>
    <message>
        <source>default: the Redis port of the Kubernetes target</source>
        <translation>默认：Kubernetes 目标的 Redis 端口</translation>
    </message>
    <message>
        <source>a Unix socket path must begin with &apos;/&apos;</source>
        <translation>Unix 套接字路径必须以“/”开头</translation>
    </message>
    <message>
        <source>password stored; type here to replace it</source>
        <translation>密码已保存；在此输入可替换</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionStrip</name>
    <message>
        <source>Connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>Connection lost</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>db %1</source>
        <translation>库 %1</translation>
    </message>
    <message>
        <source>READ-ONLY</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>SANDBOX</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>connecting</source>
        <translation>正在连接</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 masters up</source>
        <translation>
            <numerusform>%2 个主节点中 %1 个在线</numerusform>
        </translation>
    </message>
    <message>
        <source>dbs %1</source>
        <translation>数据库 %1</translation>
    </message>
    <message>
        <source>INSECURE TLS</source>
        <translation>不安全的 TLS</translation>
    </message>
    <message>
        <source>RECORDING</source>
        <translation>录制</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>clock offset %1 ms</source>
        <translation>时钟偏差 %1 毫秒</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>没有响应</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>The certificate is not verified, so traffic can be intercepted and modified.</source>
        <translation>未验证证书，流量可能被截获和篡改。</translation>
    </message>
    <message>
        <source>All write commands are blocked before they are sent to the server.</source>
        <translation>所有写命令都会被拦截，不会发送到服务器。</translation>
    </message>
    <message>
        <source>A temporary local server with demo locks. The server stops when you close the tab.</source>
        <translation>带有演示锁的临时本地服务器。关闭标签页后，该服务器即停止。</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionTest</name>
    <message>
        <source>running</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>This connection works.</source>
        <translation>此连接可用。</translation>
    </message>
    <message>
        <source>Testing…</source>
        <translation>正在测试…</translation>
    </message>
    <message>
        <source>The connection works, but some servers failed the test.</source>
        <translation>连接可用，但部分服务器未通过测试。</translation>
    </message>
    <message>
        <source>The connection test failed.</source>
        <translation>连接测试失败。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Connection test steps</source>
        <translation>连接测试步骤</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionTree</name>
    <message>
        <source>never</source>
        <translation>从未</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Last used</source>
        <translation>上次使用</translation>
    </message>
    <message>
        <source>Saved connections</source>
        <translation>已保存的连接</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>No connections match</source>
        <translation>没有匹配的连接</translation>
    </message>
    <message>
        <source>You can search by name, group, server or note.</source>
        <translation>可按名称、分组、服务器或备注搜索。</translation>
    </message>
</context>
<context>
    <name>lockscope::ConnectionsDialog</name>
    <message>
        <source>Connections</source>
        <translation>已保存的连接</translation>
    </message>
    <message>
        <source>Search names, groups, servers and notes</source>
        <translation>搜索名称、分组、服务器和备注</translation>
    </message>
    <message>
        <source>Search the connections</source>
        <translation>搜索连接</translation>
    </message>
    <message>
        <source>No connections yet</source>
        <translation>还没有连接</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;New…</source>
        <translation>新建(&amp;N)…</translation>
    </message>
    <message>
        <source>&amp;Edit…</source>
        <translation>编辑(&amp;E)…</translation>
    </message>
    <message>
        <source>Du&amp;plicate</source>
        <translation>复制一份(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>导入(&amp;I)…</translation>
    </message>
    <message>
        <source>&amp;Another server…</source>
        <translation>其他服务器(&amp;A)…</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The saved connections cannot be read.</source>
        <translation>无法读取已保存的连接。</translation>
    </message>
    <message>
        <source>The change was not saved.</source>
        <translation>更改未保存。</translation>
    </message>
    <message>
        <source>%1 (copy)</source>
        <translation>%1（副本）</translation>
    </message>
    <message>
        <source>Import connections</source>
        <translation>导入连接</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>Exports (*.json *.ano *.yaml *.yml *.zip)</source>
        <translation>导出文件 (*.json *.ano *.yaml *.yml *.zip)</translation>
    </message>
    <message>
        <source>Add a connection, or import connections from RedisInsight, RESP.app, Tiny RDM or Another Redis Desktop Manager. Passwords are stored only in the system keychain.</source>
        <translation>请添加连接，或从 RedisInsight、RESP.app、Tiny RDM 或 Another Redis Desktop Manager 导入连接。密码仅保存在系统密钥环中。</translation>
    </message>
    <message>
        <source>B&amp;ack up the file and start over</source>
        <translation>备份文件并重新开始(&amp;A)</translation>
    </message>
    <message>
        <source>Some saved connection settings were not recognized.</source>
        <translation>已保存连接的部分设置无法识别。</translation>
    </message>
    <message>
        <source>Another program is updating the connections. Waiting to save your change…</source>
        <translation>另一个程序正在更新连接。正在等待保存您的更改…</translation>
    </message>
    <message>
        <source>The connections file is locked by another program.</source>
        <translation>连接文件已被另一个程序锁定。</translation>
    </message>
    <message>
        <source>%1 was deleted.</source>
        <translation>已删除 %1。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connections were deleted.</source>
        <translation>
            <numerusform>已删除 %Ln 个连接。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln connections were imported.</source>
        <translation>
            <numerusform>已导入 %Ln 个连接。</numerusform>
        </translation>
    </message>
    <message>
        <source>The file could not be backed up.</source>
        <translation>无法备份文件。</translation>
    </message>
    <message>
        <source>The damaged file was backed up.</source>
        <translation>已备份损坏的文件。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln connections could not be read and were left unchanged in the file.</source>
        <translation>
            <numerusform>有 %Ln 个连接无法读取，已在文件中原样保留。</numerusform>
        </translation>
    </message>
    <message>
        <source>The password could not be copied to the new connection.</source>
        <translation>无法将密码复制到新连接。</translation>
    </message>
    <message>
        <source>The connection&apos;s password will be deleted when you close this window.</source>
        <translation>关闭此窗口时将删除该连接的密码。</translation>
    </message>
</context>
<context>
    <name>lockscope::Connector</name>
    <message>
        <source>The password for this connection could not be retrieved.</source>
        <translation>无法获取此连接的密码。</translation>
    </message>
    <message>
        <source>The list of marked keys could not be read, so your marks are not applied.</source>
        <translation>无法读取已标记键的列表，因此您的标记未生效。</translation>
    </message>
    <message>
        <source>Waiting for kubectl…</source>
        <translation>正在等待 kubectl…</translation>
    </message>
    <message>
        <source>This link points to %1, which does not match any open or saved connection.</source>
        <translation>此链接指向 %1，与任何已打开或已保存的连接都不匹配。</translation>
    </message>
    <message>
        <source>Opening a link does not start kubectl. Connect with --kube or the connection form, then open the link again.</source>
        <translation>打开链接不会启动 kubectl。请先使用 --kube 或连接表单建立连接，然后再次打开该链接。</translation>
    </message>
    <message>
        <source>The locks that you acquired in this tab are no longer being renewed and will expire.</source>
        <translation>您在此标签页中获取的锁已停止续期，将会过期。</translation>
    </message>
    <message>
        <source>The environment setting (%1) could not be saved for this server and will be lost on restart.</source>
        <translation>无法为此服务器保存环境设置（%1），Lockscope 重启后该设置将丢失。</translation>
    </message>
    <message>
        <source>This tab has reconnected with writes disabled because the server is marked as production.</source>
        <translation>此服务器已标记为生产环境，因此本标签页已重新连接并禁用写入。</translation>
    </message>
</context>
<context>
    <name>lockscope::Counts</name>
    <message>
        <source>not a lock: this number is a limit, size or setting that applications read</source>
        <translation>不是锁：该数字是应用程序读取的上限、大小或设置</translation>
    </message>
    <message>
        <source>not a lock: this number is a counter</source>
        <translation>不是锁：该数字是计数器</translation>
    </message>
    <message>
        <source>not a lock: this key counts the free permits of a semaphore. If it is deleted, no client can acquire a permit</source>
        <translation>不是锁：此键记录信号量的空闲许可数。删除后，任何客户端都无法获取许可</translation>
    </message>
    <message>
        <source>not a lock: this key counts running jobs. If it is deleted, the concurrency limit can be exceeded</source>
        <translation>不是锁：此键记录正在运行的作业数。删除后，可能超出并发上限</translation>
    </message>
    <message>
        <source>not a lock: this key stores a version or sequence number, which is reset if the key is deleted</source>
        <translation>不是锁：此键保存版本号或序列号，删除后会被重置</translation>
    </message>
    <message>
        <source>not a lock: this key marks a semaphore as initialized. If the key is deleted, the next client recreates the semaphore with one extra permit</source>
        <translation>不是锁：此键表示信号量已初始化。删除后，下一个客户端会重建信号量，导致多出一个许可</translation>
    </message>
    <message>
        <source>not a lock: the families file declares role = none for this key</source>
        <translation>不是锁：锁组件文件为此键声明了 role = none</translation>
    </message>
</context>
<context>
    <name>lockscope::Coverage</name>
    <message>
        <source>the scan has not finished</source>
        <translation>扫描尚未完成</translation>
    </message>
    <message>
        <source>the server is unreachable</source>
        <translation>无法访问服务器</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>无法访问 %1</translation>
    </message>
    <message numerus="yes">
        <source>%n keys were not read because their names are too long</source>
        <translation>
            <numerusform>有 %n 个键因名称过长而未读取</numerusform>
        </translation>
    </message>
    <message>
        <source>some keys moved to another node during the scan</source>
        <translation>部分键在扫描期间迁移到了其他节点</translation>
    </message>
    <message>
        <source>changes may have been missed, and the keys have not been rescanned yet</source>
        <translation>可能遗漏了变更，且尚未重新扫描键</translation>
    </message>
    <message>
        <source>the result may be incomplete</source>
        <translation>结果可能不完整</translation>
    </message>
    <message numerus="yes">
        <source>%n keys could not be read; some of them may be locks</source>
        <translation>
            <numerusform>有 %n 个键无法读取，其中可能有锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the search reached its limit and stopped after reading %n keys</source>
        <translation>
            <numerusform>搜索已达到上限，在读取 %n 个键后停止</numerusform>
        </translation>
    </message>
    <message>
        <source>only one master in the quorum was scanned</source>
        <translation>只扫描了法定多数组中的一个主节点</translation>
    </message>
    <message numerus="yes">
        <source>%1 (and %n more coverage gaps)</source>
        <translation>
            <numerusform>%1（另有 %n 处未覆盖）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n non-empty databases were not scanned</source>
        <translation>
            <numerusform>有 %n 个包含键的数据库未扫描</numerusform>
        </translation>
    </message>
    <message>
        <source>too many locks are contended to keep the waiters of all of them</source>
        <translation>存在竞争的锁过多，无法保留所有锁的等待者</translation>
    </message>
    <message>
        <source>clients that poll a lock cannot be detected while another Lockscope reads locks continuously</source>
        <translation>另一个 Lockscope 持续读取锁时，无法检测轮询锁的客户端</translation>
    </message>
    <message>
        <source>clients that poll a lock cannot be detected during a background save</source>
        <translation>后台保存期间无法检测轮询锁的客户端</translation>
    </message>
    <message>
        <source>clients that poll a lock cannot be detected on a replica</source>
        <translation>在副本上无法检测轮询锁的客户端</translation>
    </message>
    <message>
        <source>clients that poll a lock cannot be detected because the server refuses OBJECT IDLETIME</source>
        <translation>服务器拒绝 OBJECT IDLETIME，因此无法检测轮询锁的客户端</translation>
    </message>
    <message>
        <source>clients that poll a lock cannot be detected under an LFU or LRM eviction policy</source>
        <translation>在 LFU 或 LRM 淘汰策略下无法检测轮询锁的客户端</translation>
    </message>
    <message>
        <source>%1 is a replica and may lag behind its master; %2</source>
        <translation>%1 是副本，可能落后于其主节点；%2</translation>
    </message>
    <message numerus="yes">
        <source>%n job queues were not read, including %1</source>
        <translation>
            <numerusform>有 %n 个作业队列未被读取，其中包括 %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n job queues were read only in part, including %1</source>
        <translation>
            <numerusform>有 %n 个作业队列仅被部分读取，其中包括 %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::CredentialsStrip</name>
    <message>
        <source>default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>&amp;User:</source>
        <translation>用户(&amp;U)：</translation>
    </message>
    <message>
        <source>Pass&amp;word:</source>
        <translation>密码(&amp;W)：</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>连接(&amp;N)</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>用户名</translation>
    </message>
    <message>
        <source>The server requires a username and password</source>
        <translation>服务器要求用户名和密码</translation>
    </message>
</context>
<context>
    <name>lockscope::CurrentHold</name>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>not readable</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>The server is not responding, so the current holder is unknown.</source>
        <translation>服务器没有响应，因此当前持有者未知。</translation>
    </message>
    <message>
        <source>The lock list has no holder for this lock now.</source>
        <translation>锁列表中目前没有这把锁的持有者。</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>This lock is not watched, so these values are not updated.</source>
        <translation>这把锁未被监视，因此这些值不会更新。</translation>
    </message>
    <message>
        <source>The lock has changed hands since you selected it.</source>
        <translation>选中之后，这把锁已更换持有者。</translation>
    </message>
</context>
<context>
    <name>lockscope::DataSize</name>
    <message numerus="yes">
        <source>%n bytes</source>
        <translation>
            <numerusform>%n 字节</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::Databases</name>
    <message>
        <source>you can specify at most %1 databases; to select every database, use &apos;all&apos;</source>
        <translation>最多可指定 %1 个数据库；要选择所有数据库，请使用“all”</translation>
    </message>
    <message>
        <source>expected &apos;all&apos;, or database numbers and ranges such as 0,3-5</source>
        <translation>应为 &apos;all&apos;，或 0,3-5 这样的数据库编号和范围</translation>
    </message>
</context>
<context>
    <name>lockscope::DeadlockGraph</name>
    <message>
        <source>Deadlock graph</source>
        <translation>死锁图</translation>
    </message>
    <message>
        <source>waits for</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>held by</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>%1 holds %2 and is waiting for %3.</source>
        <translation>%1 持有 %2，并等待 %3。</translation>
    </message>
</context>
<context>
    <name>lockscope::DeclarationEditor</name>
    <message>
        <source>Your declarations</source>
        <translation>您的声明</translation>
    </message>
</context>
<context>
    <name>lockscope::Deployment</name>
    <message>
        <source>Sandbox</source>
        <translation>沙箱</translation>
    </message>
    <message>
        <source>Sandbox with %1 masters</source>
        <translation>含 %1 个主节点的沙箱</translation>
    </message>
    <message>
        <source>%1 independent masters: %2</source>
        <translation>%1 个独立主节点：%2</translation>
    </message>
    <message>
        <source>the sandbox requires redis-server (Debian: apt install redis-server)</source>
        <translation>沙箱需要 redis-server 程序（Debian：apt install redis-server）</translation>
    </message>
    <message>
        <source>%1: %2; continuing with %3 (add follow=no to the URI to stay on the original server)</source>
        <translation>%1：%2；将改为连接 %3（在 URI 中添加 follow=no 可保持使用原服务器）</translation>
    </message>
</context>
<context>
    <name>lockscope::DeploymentTab</name>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Page</source>
        <translation>页面(&amp;P)</translation>
    </message>
    <message>
        <source>Pa&amp;nels</source>
        <translation>面板(&amp;N)</translation>
    </message>
    <message>
        <source>Ta&amp;ble</source>
        <translation>表格(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Columns shown</source>
        <translation>显示的列(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Sort by</source>
        <translation>排序依据(&amp;S)</translation>
    </message>
    <message>
        <source>Ti&amp;me</source>
        <translation>时间(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>文件(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Lock</source>
        <translation>锁(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Tools</source>
        <translation>工具(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
</context>
<context>
    <name>lockscope::DeploymentTabBar</name>
    <message>
        <source>Close tab</source>
        <translation>关闭标签页</translation>
    </message>
    <message>
        <source>Deployments</source>
        <translation>部署</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>Lock lost</source>
        <translation>锁已丢失</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln 个告警</numerusform>
        </translation>
    </message>
    <message>
        <source>Quiet</source>
        <translation>无活动</translation>
    </message>
</context>
<context>
    <name>lockscope::DesktopNotifier</name>
    <message>
        <source>Show the lock</source>
        <translation>显示该锁</translation>
    </message>
</context>
<context>
    <name>lockscope::DetailsControl</name>
    <message>
        <source>&amp;Copy as</source>
        <translation>复制为(&amp;C)</translation>
    </message>
    <message>
        <source>Tokens and hosts are hidden in presentation mode.</source>
        <translation>投屏模式下，令牌和主机已隐藏。</translation>
    </message>
    <message>
        <source>The lock is no longer held. This was its last state.</source>
        <translation>该锁已不再被持有。以下是它最后的状态。</translation>
    </message>
    <message>
        <source>Why this state?</source>
        <translation>为何是此状态？</translation>
    </message>
    <message>
        <source>State: %1</source>
        <translation>状态：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::Diagnosis</name>
    <message>
        <source>connect to its master, %2</source>
        <translation>请连接其主节点 %2</translation>
    </message>
    <message>
        <source>the server refuses writes because it cannot write its append-only file</source>
        <translation>服务器无法写入 AOF 文件，因此拒绝写入</translation>
    </message>
    <message>
        <source>the server is loading its data</source>
        <translation>服务器正在加载数据</translation>
    </message>
    <message>
        <source>this server is a Sentinel and stores no locks</source>
        <translation>此服务器是 Sentinel，不存储锁</translation>
    </message>
    <message>
        <source>connect through the Sentinel: %2</source>
        <translation>请通过 Sentinel 连接：%2</translation>
    </message>
    <message>
        <source>this server is one node of a cluster and stores only some of the locks</source>
        <translation>此服务器是集群的一个节点，只存储部分锁</translation>
    </message>
    <message>
        <source>only this node&apos;s locks are shown</source>
        <translation>仅显示此节点的锁</translation>
    </message>
    <message>
        <source>this server is one node of a cluster, and the key is on another node</source>
        <translation>此服务器是集群的一个节点，该键位于其他节点</translation>
    </message>
    <message>
        <source>bypass the load balancer and connect to each server directly</source>
        <translation>请绕过负载均衡器，直接连接每台服务器</translation>
    </message>
    <message>
        <source>this server is a replica: locks are acquired and released on its master</source>
        <translation>此服务器是副本：锁在其主节点上获取和释放</translation>
    </message>
    <message>
        <source>locks can still be read</source>
        <translation>仍可读取锁</translation>
    </message>
    <message>
        <source>the server refuses writes because it cannot save its snapshot</source>
        <translation>服务器无法保存快照，因此拒绝写入</translation>
    </message>
    <message>
        <source>locks can still be read, and they still expire after their TTL</source>
        <translation>锁仍可读取，且仍会在 TTL 结束后过期</translation>
    </message>
    <message>
        <source>the server refuses writes because it has too few healthy replicas</source>
        <translation>服务器的健康副本太少，因此拒绝写入</translation>
    </message>
    <message>
        <source>the server&apos;s memory is full, so no lock can be acquired</source>
        <translation>服务器内存已满，无法获取任何锁</translation>
    </message>
    <message>
        <source>locks can still be released, and they still expire after their TTL</source>
        <translation>锁仍可释放，且仍会在 TTL 结束后过期</translation>
    </message>
    <message>
        <source>wait until loading finishes; acquire --wait does this automatically</source>
        <translation>请等待加载完成；acquire --wait 会自动等待</translation>
    </message>
    <message>
        <source>this replica is disconnected from its master and does not serve stale data</source>
        <translation>此副本已与主节点断开，且不提供过时数据</translation>
    </message>
    <message>
        <source>the server has reached its client limit</source>
        <translation>服务器的客户端数量已达上限</translation>
    </message>
    <message>
        <source>the server accepts only local connections (protected mode)</source>
        <translation>服务器仅接受本地连接（保护模式）</translation>
    </message>
    <message>
        <source>set a password on the server, or connect through SSH with ssh=HOST in the URI</source>
        <translation>请为服务器设置密码，或在 URI 中添加 ssh=HOST 以通过 SSH 连接</translation>
    </message>
    <message>
        <source>this port requires TLS</source>
        <translation>此端口要求使用 TLS</translation>
    </message>
    <message>
        <source>use rediss:// instead of redis://</source>
        <translation>请使用 rediss:// 代替 redis://</translation>
    </message>
    <message>
        <source>the servers announced an address that is unreachable from this machine</source>
        <translation>服务器通告的地址无法从本机访问</translation>
    </message>
    <message>
        <source>authentication with the Sentinel failed</source>
        <translation>Sentinel 认证失败</translation>
    </message>
    <message>
        <source>if the Sentinels have their own credentials, set sentinel_username and sentinel_password in the URI, or use --sentinel-password-file</source>
        <translation>如果 Sentinel 使用单独的凭据，请在 URI 中设置 sentinel_username 和 sentinel_password，或使用 --sentinel-password-file</translation>
    </message>
    <message>
        <source>%1 is not available on this server</source>
        <translation>%1 在此服务器上不可用</translation>
    </message>
    <message>
        <source>Lockscope polls the keys instead</source>
        <translation>Lockscope 将改为轮询键</translation>
    </message>
    <message>
        <source>for immediate updates, bypass the proxy and connect to the server directly</source>
        <translation>要获得即时更新，请绕过代理直接连接服务器</translation>
    </message>
    <message>
        <source>free up disk space on the server; writes will resume automatically</source>
        <translation>请释放服务器的磁盘空间；写入会自动恢复</translation>
    </message>
    <message>
        <source>check that the username is correct and that the command prints a valid password</source>
        <translation>请检查用户名，并确认命令输出的是有效密码</translation>
    </message>
    <message>
        <source>free up disk space on the server and save the snapshot again. To allow writes in the meantime, run this command</source>
        <translation>请释放服务器的磁盘空间并重新保存快照。如需在此期间允许写入，请运行此命令</translation>
    </message>
    <message>
        <source>bring the replicas back online. To allow writes in the meantime, run this command</source>
        <translation>请让副本重新上线。如需在此期间允许写入，请运行此命令</translation>
    </message>
    <message>
        <source>free up memory or raise the memory limit. To see memory usage, run this command</source>
        <translation>请释放内存或提高内存上限。如需查看内存用量，请运行此命令</translation>
    </message>
    <message>
        <source>writes are paused (for example, during a failover), so no lock can be acquired or released until the pause ends</source>
        <translation>写入已暂停（例如正在故障转移），暂停结束前无法获取或释放锁</translation>
    </message>
    <message>
        <source>bring the failed nodes back online. To list them, run this command</source>
        <translation>请恢复故障节点。如需列出这些节点，请运行此命令</translation>
    </message>
    <message>
        <source>locks cannot be listed without this command. Bypass the proxy and connect to the server directly</source>
        <translation>没有此命令就无法列出锁。请绕过代理，直接连接服务器</translation>
    </message>
    <message>
        <source>the command has been renamed or is blocked by a proxy. Allow the command, or connect to the server directly</source>
        <translation>该命令已被重命名或被代理拦截。请放行该命令，或直接连接服务器</translation>
    </message>
    <message>
        <source>the server restarted and lost its locks. Other clients can now acquire them, even though the original holders may still be running</source>
        <translation>服务器重启后丢失了锁。其他客户端现在可以获取这些锁，而原持有者可能仍在运行</translation>
    </message>
    <message>
        <source>the file is in use</source>
        <translation>文件正被占用</translation>
    </message>
    <message>
        <source>the file can still be read</source>
        <translation>仍可读取该文件</translation>
    </message>
    <message>
        <source>the address was announced by %2. Connect through Kubernetes (--kube) or SSH (ssh=HOST in the URI), or configure the servers to announce a reachable address (cluster-announce-ip, replica-announce-ip)</source>
        <translation>该地址由 %2 通告。请通过 Kubernetes（--kube）或 SSH（在 URI 中使用 ssh=HOST）连接，或将服务器配置为通告可访问的地址（cluster-announce-ip、replica-announce-ip）</translation>
    </message>
    <message>
        <source>wait for the pause to end, or cancel the pause</source>
        <translation>请等待暂停结束，或取消暂停</translation>
    </message>
    <message>
        <source>%1 is not available: the connection closes when this command is sent</source>
        <translation>%1 不可用：发送此命令会导致连接被关闭</translation>
    </message>
    <message>
        <source>check that the master (%2) is running, and connect to it</source>
        <translation>请确认主节点（%2）正在运行，并连接到该主节点</translation>
    </message>
    <message>
        <source>this address routes connections to different servers, each with its own locks</source>
        <translation>此地址会将连接转发到不同的服务器，每台服务器都有各自的锁</translation>
    </message>
    <message>
        <source>no node in the cluster serves this key&apos;s slot</source>
        <translation>集群中没有节点负责此键的槽位</translation>
    </message>
    <message>
        <source>the connection was closed before the first reply was received</source>
        <translation>尚未收到任何响应，连接就已关闭</translation>
    </message>
    <message>
        <source>the port may require TLS (try rediss://), or it may belong to a load balancer with no backends</source>
        <translation>该端口可能要求 TLS（请尝试 rediss://），也可能属于没有后端服务器的负载均衡器</translation>
    </message>
    <message>
        <source>the server rejected the password returned by the password command</source>
        <translation>服务器拒绝了密码命令返回的密码</translation>
    </message>
    <message>
        <source>to write to the file, first stop the program that is using it</source>
        <translation>如需写入，请先停止正在使用该文件的程序</translation>
    </message>
    <message>
        <source>if you connected through a forwarded port, use --kube or ssh=HOST to reach every node. Otherwise, connect to the whole cluster: %2</source>
        <translation>如果您是通过转发端口连接的，请使用 --kube 或 ssh=HOST 以访问所有节点。否则，请连接到整个集群：%2</translation>
    </message>
    <message>
        <source>this replica has not synchronized yet, so it may be missing some locks</source>
        <translation>此副本尚未完成同步，其中可能缺少部分锁</translation>
    </message>
    <message>
        <source>this replica is disconnected from its master, so its locks may be stale and new locks are not visible</source>
        <translation>此副本已与主节点断开，因此显示的锁已过时，也看不到新获取的锁</translation>
    </message>
    <message>
        <source>whose address is shown by INFO replication</source>
        <translation>地址见 INFO replication 的输出</translation>
    </message>
    <message>
        <source>nothing was changed. Connect to the whole cluster: %2. If you connected through a forwarded port, use --kube or ssh=HOST to reach every node</source>
        <translation>未做任何更改；请连接到整个集群：%2。如果这是转发的端口，请改用 --kube 或 ssh=HOST 以访问所有节点</translation>
    </message>
    <message>
        <source>check whether the original holders are still running, because the same job could run twice. Run the doctor command to check the server&apos;s persistence settings</source>
        <translation>请检查原持有者是否仍在运行，因为任务可能被重复执行。运行 doctor 命令可检查服务器的持久化设置</translation>
    </message>
    <message>
        <source>use an existing connection to disconnect idle clients or raise the client limit. Retrying only adds load</source>
        <translation>请通过现有连接断开闲置的客户端，或提高客户端数上限。重试只会增加负载</translation>
    </message>
    <message>
        <source>you can still inspect a lock by name with &apos;show KEY&apos;</source>
        <translation>仍可使用 show KEY 按名称查看锁</translation>
    </message>
    <message>
        <source>bypass the proxy and connect to the server directly. Lockscope needs scripts to renew locks and to release most lock types</source>
        <translation>请绕过代理直接连接服务器。Lockscope 需要通过脚本续期锁，以及释放大多数类型的锁</translation>
    </message>
    <message>
        <source>there is no recording for this server</source>
        <translation>此服务器没有录制文件</translation>
    </message>
    <message>
        <source>to create one, run %2, or open the server in the Lockscope window</source>
        <translation>如需创建，请运行 %2，或在 Lockscope 窗口中打开该服务器</translation>
    </message>
</context>
<context>
    <name>lockscope::Doctor</name>
    <message>
        <source>keyspace notifications</source>
        <translation>键空间通知</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>The server&apos;s clock differs from this machine&apos;s</source>
        <translation>服务器的时钟与本机不一致</translation>
    </message>
    <message>
        <source>The cluster serves all slots</source>
        <translation>集群的所有槽位均可用</translation>
    </message>
    <message>
        <source>The cluster does not serve all slots</source>
        <translation>集群的部分槽位不可用</translation>
    </message>
    <message>
        <source>The cluster has too few masters to fail over</source>
        <translation>集群的主节点太少，无法进行故障转移</translation>
    </message>
    <message>
        <source>cluster_size %1</source>
        <translation>cluster_size %1</translation>
    </message>
    <message>
        <source>maxmemory-policy %1, maxmemory %2</source>
        <translation>maxmemory-policy %1，maxmemory %2</translation>
    </message>
    <message>
        <source>, %1 used</source>
        <translation>，已用 %1</translation>
    </message>
    <message>
        <source>Locks can be evicted</source>
        <translation>锁可能被淘汰</translation>
    </message>
    <message>
        <source>Memory is almost full</source>
        <translation>内存即将用尽</translation>
    </message>
    <message>
        <source>Locks are not evicted</source>
        <translation>锁不会被淘汰</translation>
    </message>
    <message>
        <source>ACL GETUSER default</source>
        <translation>ACL GETUSER default</translation>
    </message>
    <message>
        <source>Slow scripts</source>
        <translation>慢脚本</translation>
    </message>
    <message numerus="yes">
        <source>%1 entries</source>
        <translation>
            <numerusform>%1 条</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has a known defect</source>
        <translation>%1 存在已知缺陷</translation>
    </message>
    <message>
        <source>%1 %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Keyspace notifications</source>
        <translation>键空间通知</translation>
    </message>
    <message>
        <source>notify-keyspace-events &quot;%1&quot;</source>
        <translation>notify-keyspace-events &quot;%1&quot;</translation>
    </message>
    <message>
        <source>%1, missing %2</source>
        <translation>%1，缺少 %2</translation>
    </message>
    <message>
        <source>appendonly yes, appendfsync %1</source>
        <translation>appendonly yes，appendfsync %1</translation>
    </message>
    <message>
        <source>Locks survive a restart</source>
        <translation>重启后锁不会丢失</translation>
    </message>
    <message>
        <source>There is no quorum</source>
        <translation>未达到法定多数</translation>
    </message>
    <message>
        <source>Use an odd number of masters: three or five.</source>
        <translation>请使用奇数个主节点（3 个或 5 个）。</translation>
    </message>
    <message>
        <source>The masters form a quorum</source>
        <translation>主节点构成法定多数</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The server is loading its data</source>
        <translation>服务器正在加载数据</translation>
    </message>
    <message>
        <source>Replicas and failover</source>
        <translation>副本与故障转移</translation>
    </message>
    <message>
        <source>The master is independent</source>
        <translation>主节点是独立的</translation>
    </message>
    <message>
        <source>no replicas</source>
        <translation>没有副本</translation>
    </message>
    <message>
        <source>There is no replica</source>
        <translation>没有副本</translation>
    </message>
    <message>
        <source>connected_slaves 0</source>
        <translation>connected_slaves 0</translation>
    </message>
    <message>
        <source>An isolated master stops granting locks</source>
        <translation>被隔离的主节点会停止授予锁</translation>
    </message>
    <message>
        <source>online</source>
        <translation>在线</translation>
    </message>
    <message>
        <source>not online</source>
        <translation>不在线</translation>
    </message>
    <message>
        <source>Locks without a TTL</source>
        <translation>没有 TTL 的锁</translation>
    </message>
    <message>
        <source>The Sentinels can agree on a failover</source>
        <translation>各 Sentinel 能够就故障转移达成一致</translation>
    </message>
    <message>
        <source>The Sentinels cannot agree on a failover</source>
        <translation>各 Sentinel 无法就故障转移达成一致</translation>
    </message>
    <message>
        <source>Some Sentinels cannot reach the others</source>
        <translation>部分 Sentinel 无法访问其他 Sentinel</translation>
    </message>
    <message>
        <source>the server does not support this command</source>
        <translation>服务器不支持此命令</translation>
    </message>
    <message>
        <source>the server does not support this setting</source>
        <translation>服务器不支持此设置</translation>
    </message>
    <message>
        <source>Lockscope cannot enable notifications</source>
        <translation>Lockscope 无法启用通知</translation>
    </message>
    <message>
        <source>locks cannot be listed; only individual keys can be inspected</source>
        <translation>无法列出锁，只能查看单个键</translation>
    </message>
    <message>
        <source>Lockscope cannot check whether a holder is still connected</source>
        <translation>Lockscope 无法检查持有者是否仍保持连接</translation>
    </message>
    <message>
        <source>slow scripts cannot be detected</source>
        <translation>无法检测慢脚本</translation>
    </message>
    <message>
        <source>the cluster state is unknown</source>
        <translation>集群状态未知</translation>
    </message>
    <message>
        <source>locks cannot be acquired</source>
        <translation>无法获取锁</translation>
    </message>
    <message>
        <source>force-released locks cannot be restored</source>
        <translation>无法恢复被强制释放的锁</translation>
    </message>
    <message>
        <source>the audit log omits the Redis user, and missing permissions are detected only when a command fails</source>
        <translation>审计日志不会记录 Redis 用户，且只有在命令失败时才能发现缺少权限</translation>
    </message>
    <message>
        <source>This setting could not be verified and may be unsafe.</source>
        <translation>无法核实此设置，其取值可能不安全。</translation>
    </message>
    <message>
        <source>Grant this user permission to run the command, or check manually as an administrator.</source>
        <translation>请授予此用户运行该命令的权限，或以管理员身份手动检查。</translation>
    </message>
    <message>
        <source>Check manually on the server, or in your provider&apos;s console.</source>
        <translation>请在服务器上或服务商的控制台中手动检查。</translation>
    </message>
    <message>
        <source>Subscriber buffer limits</source>
        <translation>订阅者缓冲区限制</translation>
    </message>
    <message numerus="yes">
        <source>, %1 clients disconnected since startup</source>
        <translation>
            <numerusform>，自启动以来已断开 %1 个客户端</numerusform>
        </translation>
    </message>
    <message>
        <source>Subscriber buffers can absorb short bursts</source>
        <translation>订阅者缓冲区可以承受短时突发流量</translation>
    </message>
    <message>
        <source>Stalled subscribers are never disconnected</source>
        <translation>停止读取的订阅者永远不会被断开</translation>
    </message>
    <message>
        <source>Clients were disconnected for reading too slowly</source>
        <translation>有客户端因读取过慢而被断开</translation>
    </message>
    <message>
        <source>Server clock</source>
        <translation>服务器时钟</translation>
    </message>
    <message>
        <source>The server&apos;s clock matches this machine&apos;s</source>
        <translation>服务器的时钟与本机一致</translation>
    </message>
    <message>
        <source>The server clocks match</source>
        <translation>各服务器的时钟一致</translation>
    </message>
    <message>
        <source>The server clocks differ</source>
        <translation>各服务器的时钟不一致</translation>
    </message>
    <message>
        <source>Cluster state</source>
        <translation>集群状态</translation>
    </message>
    <message>
        <source>Locks on other nodes are not visible, and actions on them are refused (MOVED).</source>
        <translation>其他节点上的锁不可见，对这些锁的操作会被拒绝（MOVED）。</translation>
    </message>
    <message>
        <source>Restore the failed nodes, or assign the slots.</source>
        <translation>请恢复故障节点，或分配尚未分配的槽位。</translation>
    </message>
    <message>
        <source>A failover requires votes from a majority of the masters.</source>
        <translation>故障转移需要过半数主节点的投票。</translation>
    </message>
    <message>
        <source>Use at least three masters.</source>
        <translation>至少使用三个主节点。</translation>
    </message>
    <message>
        <source>If one master and its replicas are down, the other masters also refuse lock operations.</source>
        <translation>如果某个主节点及其副本宕机，其他主节点也会拒绝锁操作。</translation>
    </message>
    <message>
        <source>If partial availability is acceptable, configure the cluster to keep serving healthy slots.</source>
        <translation>如果可以接受部分可用，请配置集群，使正常的槽位继续提供服务。</translation>
    </message>
    <message>
        <source>not reported</source>
        <translation>未报告</translation>
    </message>
    <message numerus="yes">
        <source>, %1 keys evicted since startup</source>
        <translation>
            <numerusform>，自启动以来已淘汰 %1 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>Lock eviction</source>
        <translation>锁的淘汰</translation>
    </message>
    <message>
        <source>When memory is full, this policy can evict any key, including locks. The holder is not notified, and another client can acquire the lock.</source>
        <translation>内存已满时，此策略可能淘汰任何键，包括锁。持有者不会收到通知，其他客户端可以获取该锁。</translation>
    </message>
    <message>
        <source>No lock can be acquired (OOM), so all jobs are blocked. Locks can still be released.</source>
        <translation>无法获取任何锁（OOM），因此所有作业都被阻塞。仍可释放锁。</translation>
    </message>
    <message>
        <source>The default user cannot connect without a password</source>
        <translation>默认用户必须使用密码才能连接</translation>
    </message>
    <message>
        <source>This connection does not verify the server&apos;s certificate</source>
        <translation>此连接不验证服务器证书</translation>
    </message>
    <message>
        <source>Specify the CA certificate (cacert=FILE) instead of insecure=true.</source>
        <translation>请指定 CA 证书（cacert=FILE），而不是使用 insecure=true。</translation>
    </message>
    <message>
        <source>Local clients can connect without a password</source>
        <translation>本地客户端无需密码即可连接</translation>
    </message>
    <message>
        <source>Any client that can reach the server can connect without a password</source>
        <translation>任何能访问服务器的客户端都可以免密码连接</translation>
    </message>
    <message>
        <source>These clients can acquire or delete any lock and change the configuration.</source>
        <translation>这些客户端可以获取或删除任何锁，并更改配置。</translation>
    </message>
    <message>
        <source>The server runs one command at a time, so a slow command delays every lock operation.</source>
        <translation>服务器一次只执行一条命令，因此慢命令会延迟所有锁操作。</translation>
    </message>
    <message>
        <source>Find the client in the slow log. Replace KEYS with SCAN, and read or delete large values in batches.</source>
        <translation>请通过慢日志找出发送慢命令的客户端。用 SCAN 代替 KEYS，并分批读取或删除大键。</translation>
    </message>
    <message>
        <source>Server stalls</source>
        <translation>服务器停顿</translation>
    </message>
    <message>
        <source>Server latency is high</source>
        <translation>服务器延迟较高</translation>
    </message>
    <message>
        <source>Server latency is low</source>
        <translation>服务器延迟较低</translation>
    </message>
    <message>
        <source>Check server and network load, and keep TTLs well above the latency.</source>
        <translation>请检查服务器和网络负载，并确保 TTL 远大于延迟。</translation>
    </message>
    <message>
        <source>Slow scripts are not logged</source>
        <translation>慢脚本不会记入日志</translation>
    </message>
    <message>
        <source>A running script blocks all other commands, including lock operations.</source>
        <translation>正在运行的脚本会阻塞所有其他命令，包括锁操作。</translation>
    </message>
    <message>
        <source>The slow log contains scripts</source>
        <translation>慢日志中有脚本</translation>
    </message>
    <message>
        <source>The slow log contains no scripts</source>
        <translation>慢日志中没有脚本</translation>
    </message>
    <message>
        <source>Find the script and split it into smaller steps.</source>
        <translation>请找到该脚本并将其拆分为更小的步骤。</translation>
    </message>
    <message>
        <source>No stalls were recorded</source>
        <translation>未记录到停顿</translation>
    </message>
    <message>
        <source>Stall monitoring is disabled</source>
        <translation>停顿监控已禁用</translation>
    </message>
    <message>
        <source>recreates a missing lock on renewal, so a force-released lock can reappear</source>
        <translation>续期时会重新创建已不存在的锁，因此被强制释放的锁可能重新出现</translation>
    </message>
    <message>
        <source>No lock library with a known defect was detected</source>
        <translation>未检测到存在已知缺陷的锁组件</translation>
    </message>
    <message>
        <source>Set notify-keyspace-events in the configuration file, or in your provider&apos;s console.</source>
        <translation>请在配置文件或服务商的控制台中设置 notify-keyspace-events。</translation>
    </message>
    <message>
        <source>The server reports all lock changes</source>
        <translation>服务器会报告所有锁变更</translation>
    </message>
    <message>
        <source>The server does not report lock changes</source>
        <translation>服务器不报告锁变更</translation>
    </message>
    <message>
        <source>Persistence of locks</source>
        <translation>锁的持久化</translation>
    </message>
    <message>
        <source>%1 of %2 masters are reachable; the quorum is %3</source>
        <translation>%2 个主节点中有 %1 个可以访问；法定多数为 %3</translation>
    </message>
    <message>
        <source>One server is counted twice, so a lock can be acquired without a true majority.</source>
        <translation>同一台服务器被重复计数，因此即使未真正过半，也可能获取到锁。</translation>
    </message>
    <message>
        <source>The server does not report its status</source>
        <translation>服务器未提供状态信息</translation>
    </message>
    <message>
        <source>A server is unreachable</source>
        <translation>有服务器无法连接</translation>
    </message>
    <message>
        <source>Locks on this server cannot be acquired or released.</source>
        <translation>此服务器上的锁既不能获取也不能释放。</translation>
    </message>
    <message>
        <source>Wait until loading finishes, then run the checks again.</source>
        <translation>请等待加载完成，然后重新运行检查。</translation>
    </message>
    <message>
        <source>All lock operations are blocked until the pause ends (CLIENT PAUSE or a manual failover).</source>
        <translation>暂停结束之前，所有锁操作都会被阻塞（CLIENT PAUSE 或手动故障转移）。</translation>
    </message>
    <message>
        <source>INFO reports loading:1</source>
        <translation>INFO 显示 loading:1</translation>
    </message>
    <message>
        <source>No lock can be acquired, extended or released until loading finishes.</source>
        <translation>加载完成之前，无法获取或释放任何锁，也无法延长其 TTL。</translation>
    </message>
    <message>
        <source>If this server fails, no lock can be acquired or released, and there is no failover.</source>
        <translation>如果此服务器发生故障，将无法获取或释放任何锁，也不会进行故障转移。</translation>
    </message>
    <message>
        <source>Add a replica to this master.</source>
        <translation>请为此主节点添加副本。</translation>
    </message>
    <message>
        <source>A master in the quorum has replicas</source>
        <translation>Redlock 的某个主节点配有副本</translation>
    </message>
    <message>
        <source>min-replicas-to-write %1, healthy replicas %2</source>
        <translation>min-replicas-to-write %1，健康副本 %2 个</translation>
    </message>
    <message>
        <source>Locks cannot be acquired or released (NOREPLICAS); they can only expire.</source>
        <translation>无法获取或释放锁（NOREPLICAS），锁只能等待过期。</translation>
    </message>
    <message>
        <source>An isolated master keeps granting locks</source>
        <translation>被隔离的主节点会继续授予锁</translation>
    </message>
    <message>
        <source>Replicas are lagging</source>
        <translation>副本存在延迟</translation>
    </message>
    <message>
        <source>Check the network and the load on the replicas.</source>
        <translation>请检查网络和副本的负载。</translation>
    </message>
    <message>
        <source>Permissions of this user</source>
        <translation>此用户的权限</translation>
    </message>
    <message>
        <source>This user can watch locks</source>
        <translation>此用户可以监视锁</translation>
    </message>
    <message>
        <source>Grant the missing permissions.</source>
        <translation>请授予缺少的权限。</translation>
    </message>
    <message>
        <source>This user lacks optional read permissions</source>
        <translation>此用户缺少可选的读取权限</translation>
    </message>
    <message>
        <source>This user can acquire and release locks</source>
        <translation>此用户可以获取和释放锁</translation>
    </message>
    <message>
        <source>the server does not support %1</source>
        <translation>服务器不支持 %1</translation>
    </message>
    <message>
        <source>This user cannot acquire or release locks</source>
        <translation>此用户不能获取或释放锁</translation>
    </message>
    <message>
        <source>Restore the original command names (rename-command in the configuration file), and restrict access with ACLs instead.</source>
        <translation>请恢复原来的命令名称（配置文件中的 rename-command），改用 ACL 限制访问。</translation>
    </message>
    <message>
        <source>user %1 can run FLUSHALL</source>
        <translation>用户 %1 可以运行 FLUSHALL</translation>
    </message>
    <message>
        <source>Script time limit</source>
        <translation>脚本时间限制</translation>
    </message>
    <message>
        <source>A hung script can be killed</source>
        <translation>可以终止卡死的脚本</translation>
    </message>
    <message>
        <source>A hung script cannot be killed</source>
        <translation>无法终止卡死的脚本</translation>
    </message>
    <message>
        <source>Sentinel quorum</source>
        <translation>Sentinel 法定多数</translation>
    </message>
    <message>
        <source>A Sentinel is in TILT mode</source>
        <translation>某个 Sentinel 处于 TILT 模式</translation>
    </message>
    <message>
        <source>A Sentinel in the URI is unreachable</source>
        <translation>URI 中的某个 Sentinel 无法访问</translation>
    </message>
    <message numerus="yes">
        <source>%1 keys, all scanned</source>
        <translation>
            <numerusform>%1 个键，已全部扫描</numerusform>
        </translation>
    </message>
    <message>
        <source>No locks were found</source>
        <translation>未发现锁</translation>
    </message>
    <message>
        <source>Configure the library to set a TTL when it acquires the lock. To add a TTL to a stuck lock, use force-release with the add-ttl action.</source>
        <translation>请将锁组件配置为获取锁时设置 TTL。要为卡住的锁添加 TTL，请使用 force-release 的 add-ttl 操作。</translation>
    </message>
    <message>
        <source>Known vulnerabilities</source>
        <translation>已知安全漏洞</translation>
    </message>
    <message>
        <source>%1: Lockscope has no vulnerability list for this server</source>
        <translation>%1：Lockscope 没有适用于此服务器的漏洞列表</translation>
    </message>
    <message>
        <source>Check the vendor&apos;s security advisories.</source>
        <translation>请查看厂商的安全公告。</translation>
    </message>
    <message>
        <source>No known vulnerability affects this version</source>
        <translation>没有影响此版本的已知漏洞</translation>
    </message>
    <message>
        <source>This version has known vulnerabilities</source>
        <translation>此版本有已知安全漏洞</translation>
    </message>
    <message>
        <source>%1. Lock libraries release locks with scripts, so disabling EVAL is not a workaround.</source>
        <translation>%1。锁组件通过脚本释放锁，因此无法通过禁用 EVAL 来规避。</translation>
    </message>
    <message>
        <source>a Lua script could execute arbitrary code on the server</source>
        <translation>Lua 脚本可能在服务器上执行任意代码</translation>
    </message>
    <message>
        <source>an unauthenticated client could exhaust the server&apos;s memory</source>
        <translation>未经认证的客户端可能耗尽服务器内存</translation>
    </message>
    <message>
        <source>a user could execute arbitrary code on the server</source>
        <translation>用户可能在服务器上执行任意代码</translation>
    </message>
    <message>
        <source>any client that can reach the server could prevent others from connecting</source>
        <translation>任何能访问服务器的客户端都可能阻止其他客户端连接</translation>
    </message>
    <message>
        <source>a Lua script could run as another user</source>
        <translation>Lua 脚本可能以其他用户的身份运行</translation>
    </message>
    <message>
        <source>a Lua script could read out-of-bounds memory or crash the server</source>
        <translation>Lua 脚本可能越界读取内存或导致服务器崩溃</translation>
    </message>
    <message>
        <source>an unauthenticated client could crash the server</source>
        <translation>未经认证的客户端可能导致服务器崩溃</translation>
    </message>
    <message>
        <source>a user could read and modify other users&apos; data</source>
        <translation>用户可能读取和修改其他用户的数据</translation>
    </message>
    <message>
        <source>a crafted database file could execute arbitrary code on the server</source>
        <translation>恶意构造的数据库文件可能导致在服务器上执行任意代码</translation>
    </message>
    <message>
        <source>a user could crash the server</source>
        <translation>用户可能使服务器崩溃</translation>
    </message>
    <message>
        <source>TTLs keep counting down while the server is stalled. Renewals arrive late, and locks expire while still in use.</source>
        <translation>服务器停顿期间 TTL 仍在倒计时。续期请求会被延迟，导致锁在使用过程中过期。</translation>
    </message>
    <message>
        <source>This user lacks the permissions needed to watch locks</source>
        <translation>此用户缺少监视锁所需的权限</translation>
    </message>
    <message>
        <source>This user has more permissions than lock operations require</source>
        <translation>此用户的权限超出了锁操作所需</translation>
    </message>
    <message>
        <source>changes are detected with CLIENT TRACKING, so releases and expirations are inferred</source>
        <translation>通过 CLIENT TRACKING 检测变更，因此锁是被释放还是过期只能靠推断</translation>
    </message>
    <message>
        <source>locks cannot be extended, and only locks stored as strings can be released (using WATCH and MULTI)</source>
        <translation>无法延长锁的 TTL，且只能释放以字符串形式存储的锁（使用 WATCH 和 MULTI）</translation>
    </message>
    <message>
        <source>missing permissions are detected only when a command fails, so Lockscope cannot disable unavailable actions in advance</source>
        <translation>只有命令失败时才能发现缺少权限，因此 Lockscope 无法预先禁用不可用的操作</translation>
    </message>
    <message>
        <source>A stalled subscriber can fill the server&apos;s memory. The server then rejects new locks or evicts existing ones.</source>
        <translation>停滞的订阅者可能占满服务器内存，导致服务器拒绝新锁或淘汰现有的锁。</translation>
    </message>
    <message>
        <source>A disconnected subscriber misses messages, so waiters and monitoring tools are not notified when a lock is released.</source>
        <translation>被断开的订阅者会漏掉消息，因此锁释放时等待者和监控工具收不到通知。</translation>
    </message>
    <message>
        <source>Set limits that are high enough to absorb a burst of messages.</source>
        <translation>请调高上限，使缓冲区足以容纳突发消息。</translation>
    </message>
    <message>
        <source>Synchronize both clocks with NTP, and configure NTP to adjust them gradually (slew) rather than in steps.</source>
        <translation>请用 NTP 同步两台机器的时钟，并配置为平滑调整（slew）而非跳变。</translation>
    </message>
    <message>
        <source>Synchronize all servers with NTP, and configure NTP to adjust the clocks gradually (slew) rather than in steps.</source>
        <translation>请用 NTP 同步所有服务器，并配置为平滑调整（slew）而非跳变。</translation>
    </message>
    <message>
        <source>Locks in those slots cannot be acquired or released. If cluster-require-full-coverage is enabled, all locks are affected.</source>
        <translation>这些槽位中的锁无法获取或释放。如果启用了 cluster-require-full-coverage，所有锁都会受影响。</translation>
    </message>
    <message>
        <source>Locks could be evicted if a memory limit is set</source>
        <translation>设置内存上限后，锁可能被淘汰</translation>
    </message>
    <message>
        <source>Free up memory, or raise the limit if the machine has memory to spare.</source>
        <translation>请释放内存；如果机器还有空闲内存，也可提高上限。</translation>
    </message>
    <message>
        <source>Set a password for the default user, or disable that user. Give each application its own user.</source>
        <translation>请为默认用户设置密码，或禁用该用户。为每个应用程序分配独立的用户。</translation>
    </message>
    <message>
        <source>releases locks with a plain DEL, so a holder whose lock has expired can delete the next holder&apos;s lock</source>
        <translation>直接用 DEL 释放锁，因此锁已过期的持有者可能删除下一个持有者的锁</translation>
    </message>
    <message>
        <source>uses neither a TTL nor a token, so any client can release the lock, and the lock is never released if its holder crashes</source>
        <translation>既不使用 TTL 也不使用令牌，因此任何客户端都能释放锁，且持有者崩溃后锁永远不会释放</translation>
    </message>
    <message>
        <source>stores the expiry time in a second key instead of setting a TTL, so a crashed holder&apos;s keys remain until the next client acquires the lock</source>
        <translation>将过期时间保存在另一个键中而不设置 TTL，因此持有者崩溃后，相关的键会一直残留，直到下一个客户端获取该锁</translation>
    </message>
    <message>
        <source>Make sure that the work finishes well within the TTL, and switch to a library or mode that checks the token atomically in a script.</source>
        <translation>请确保任务耗时远小于 TTL，并改用能通过脚本原子地校验令牌的锁组件或模式。</translation>
    </message>
    <message>
        <source>Without notifications, Lockscope uses client tracking or polling and must infer whether a lock expired or was released.</source>
        <translation>没有通知时，Lockscope 使用客户端跟踪或轮询，只能推断锁是过期还是被释放。</translation>
    </message>
    <message>
        <source>Locks are lost on restart</source>
        <translation>重启会丢失锁</translation>
    </message>
    <message>
        <source>No lock can be acquired, extended or released until the server can save its data again (MISCONF). Check the server log for the cause, which is usually a full or read-only disk.</source>
        <translation>在服务器能够重新保存数据之前，无法获取或释放任何锁，也无法延长其 TTL（MISCONF）。请在服务器日志中查找原因，通常是磁盘已满或只读。</translation>
    </message>
    <message>
        <source>Bring masters back online until a majority is reachable.</source>
        <translation>请恢复主节点，直到过半数的主节点可以访问。</translation>
    </message>
    <message>
        <source>Two of the master addresses point to the same server</source>
        <translation>两个主节点地址指向同一台服务器</translation>
    </message>
    <message>
        <source>Bring the server back online, or remove it from the deployment.</source>
        <translation>请恢复该服务器，或将其从部署中移除。</translation>
    </message>
    <message>
        <source>reads succeed, but the server does not reply to an empty test script</source>
        <translation>读取成功，但服务器不响应空的测试脚本</translation>
    </message>
    <message>
        <source>Locks cannot be acquired on a replica. A replica lags behind its master and relies on the master to expire locks.</source>
        <translation>无法在副本上获取锁。副本滞后于主节点，并依赖主节点使锁过期。</translation>
    </message>
    <message>
        <source>If a replica is promoted before a lock has been replicated to it, another client can acquire the same lock on that node. Redlock assumes that masters fail independently.</source>
        <translation>如果锁尚未复制到副本，副本就被提升为主节点，其他客户端便能在该节点上获取同一个锁。Redlock 假定各主节点的故障相互独立。</translation>
    </message>
    <message>
        <source>Disable automatic failover for Redlock masters.</source>
        <translation>请禁用 Redlock 主节点的自动故障转移。</translation>
    </message>
    <message>
        <source>After acquiring a critical lock, wait for a replica to acknowledge the write, and release the lock if no acknowledgment arrives. Alternatively, use fencing tokens or a quorum of independent masters.</source>
        <translation>获取关键的锁后，请等待副本确认写入；未收到确认则释放锁。也可以使用防护令牌（fencing token），或改用多个独立主节点，过半数成功才算获取到锁。</translation>
    </message>
    <message>
        <source>These permissions are not needed to watch locks, but without them you cannot release a stuck lock during an incident.</source>
        <translation>监视锁不需要这些权限，但缺少它们就无法在故障期间释放卡住的锁。</translation>
    </message>
    <message>
        <source>In TILT mode, a Sentinel does not start failovers or confirm that the master is down. If the master fails now, the failover may be delayed by 30 seconds, and no lock can be acquired during that time.</source>
        <translation>处于 TILT 模式的 Sentinel 不会发起故障转移，也不会确认主节点已下线。如果主节点此时故障，故障转移可能推迟 30 秒，期间无法获取锁。</translation>
    </message>
    <message>
        <source>The Sentinel&apos;s clock jumped, or its process stalled for two seconds. The Sentinel leaves TILT mode automatically after 30 seconds. Investigate if this happens again.</source>
        <translation>Sentinel 的时钟发生了跳变，或其进程停顿了两秒。30 秒后它会自动退出 TILT 模式。如果再次发生，请排查原因。</translation>
    </message>
    <message>
        <source>Search for these IDs in the release notes for this branch, or in your package&apos;s changelog.</source>
        <translation>请在此分支的发行说明或软件包的变更日志中搜索这些编号。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln vulnerabilities. Upgrade to a newer branch.</source>
        <translation>
            <numerusform>%Ln 个漏洞。请升级到更新的分支。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln vulnerabilities. Upgrade to %1 or later.</source>
        <translation>
            <numerusform>%Ln 个漏洞。请升级到 %1 或更高版本。</numerusform>
        </translation>
    </message>
    <message>
        <source>a Lua script could send forged replies to other users who share the same connection</source>
        <translation>Lua 脚本可能向共用同一连接的其他用户发送伪造的响应</translation>
    </message>
    <message>
        <source>if TLS is enabled, any client that can reach the server could execute arbitrary code on the server</source>
        <translation>如果启用了 TLS，任何能访问服务器的客户端都可能在服务器上执行任意代码</translation>
    </message>
    <message>
        <source>Authentication for the default user</source>
        <translation>默认用户的身份验证</translation>
    </message>
    <message>
        <source>ACL GETUSER default shows the nopass flag</source>
        <translation>ACL GETUSER default 的输出包含 nopass 标志</translation>
    </message>
    <message>
        <source>Enable monitoring of stalls longer than 100 ms.</source>
        <translation>请启用停顿监控，记录超过 100 毫秒的停顿。</translation>
    </message>
    <message>
        <source>The server has experienced stalls</source>
        <translation>服务器曾发生停顿</translation>
    </message>
    <message>
        <source>locks in this library&apos;s format were found</source>
        <translation>发现了符合此锁组件格式的锁</translation>
    </message>
    <message>
        <source>Recently acquired Redlock locks may be lost in a power failure</source>
        <translation>最近获取的 Redlock 锁可能在断电时丢失</translation>
    </message>
    <message>
        <source>Recently acquired locks may be lost in a power failure</source>
        <translation>最近获取的锁可能在断电时丢失</translation>
    </message>
    <message>
        <source>Recently acquired locks may be lost in a failover</source>
        <translation>最近获取的锁可能在故障转移时丢失</translation>
    </message>
    <message>
        <source>Bring the Sentinel back online, or correct the address.</source>
        <translation>请恢复该 Sentinel，或更正地址。</translation>
    </message>
    <message>
        <source>All detected locks have a TTL</source>
        <translation>检测到的所有锁都有 TTL</translation>
    </message>
    <message>
        <source>No version in this release branch includes the fixes. Upgrade to a newer branch. Your distribution or provider may have backported the fixes, so check the package changelog.</source>
        <translation>此版本分支的所有版本均未修复这些漏洞。请升级到更新的分支。您的发行版或服务商可能已向后移植了修复，请查看软件包的变更日志。</translation>
    </message>
    <message>
        <source>Slow commands were found in the slow log</source>
        <translation>慢日志中发现慢命令</translation>
    </message>
    <message numerus="yes">
        <source>%n keys; %1</source>
        <translation>
            <numerusform>%n 个键；%1</numerusform>
        </translation>
    </message>
    <message>
        <source>To read every key, run lockscope-cli doctor --deep.</source>
        <translation>要读取所有键，请运行 lockscope-cli doctor --deep。</translation>
    </message>
    <message>
        <source>Subscriber buffer limits are too low</source>
        <translation>订阅者缓冲区上限过低</translation>
    </message>
    <message>
        <source>the library&apos;s script was found in the server&apos;s script cache</source>
        <translation>在服务器的脚本缓存中发现了该锁组件的脚本</translation>
    </message>
    <message>
        <source>A majority of the masters run on one machine</source>
        <translation>过半数的主节点运行在同一台机器上</translation>
    </message>
    <message>
        <source>if CLIENT TRACKING is also denied, Lockscope falls back to polling and may miss short-lived locks</source>
        <translation>如果 CLIENT TRACKING 也被拒绝，Lockscope 将改用轮询，可能漏掉短暂持有的锁</translation>
    </message>
    <message>
        <source>without notifications, Lockscope falls back to polling and may miss short-lived locks</source>
        <translation>没有通知时，Lockscope 将改用轮询，可能漏掉短暂持有的锁</translation>
    </message>
    <message>
        <source>TTLs depend on the server&apos;s clock, so adjusting that clock makes locks expire early or late. Clock skew also affects libraries that store timestamps in their locks.</source>
        <translation>TTL 取决于服务器时钟，调整该时钟会使锁提前或推迟过期。时钟偏差还会影响在锁中保存时间戳的锁组件。</translation>
    </message>
    <message>
        <source>Redlock does not require synchronized clocks. However, adjusting a clock shifts expiry times, and clock skew affects libraries that store timestamps in their locks.</source>
        <translation>Redlock 不要求时钟同步。但调整时钟会改变过期时间，时钟偏差也会影响在锁中保存时间戳的锁组件。</translation>
    </message>
    <message>
        <source>When memory is full, this policy evicts keys that have a TTL, including locks. The holder is not notified, and another client can acquire the lock.</source>
        <translation>内存已满时，此策略会淘汰带有 TTL 的键，其中包括锁。持有者不会收到通知，其他客户端可以获取该锁。</translation>
    </message>
    <message>
        <source>Keep locks and caches on separate servers, and configure the lock server to reject writes when its memory is full.</source>
        <translation>请将锁与缓存放在不同的服务器上，并将存放锁的服务器配置为内存已满时拒绝写入。</translation>
    </message>
    <message>
        <source>no password was required for this connection</source>
        <translation>此连接无需密码</translation>
    </message>
    <message>
        <source>An attacker on the network could read the password and all tokens, and impersonate the server.</source>
        <translation>网络上的攻击者可以读取密码和所有令牌，并冒充服务器。</translation>
    </message>
    <message>
        <source>Investigate the cause of the stalls, and use TTLs that exceed the longest stall.</source>
        <translation>请排查停顿的原因，并确保 TTL 大于最长的停顿时间。</translation>
    </message>
    <message>
        <source>relies on its local clock to decide whether it still holds the lock, and then deletes the key without checking the token</source>
        <translation>根据本地时钟判断是否仍持有锁，然后不检查令牌就删除键</translation>
    </message>
    <message>
        <source>recreates a missing lock when the holder reacquires it, so a force-released lock can reappear</source>
        <translation>持有者再次获取锁时会重新创建已不存在的锁，因此被强制释放的锁可能重新出现</translation>
    </message>
    <message>
        <source>The operating system decides when to flush data to disk, usually within 30 seconds. If a lock is lost, another client can acquire it while the original holder is still running.</source>
        <translation>写入磁盘的时机由操作系统决定，通常在 30 秒内。如果锁丢失，其他客户端可能在原持有者仍在运行时获取该锁。</translation>
    </message>
    <message>
        <source>After a server crash, a lock becomes available immediately even though its holder is still running, so two clients can hold it at once.</source>
        <translation>服务器崩溃后，锁会立即变为可用，而其持有者仍在运行，因此两个客户端可能同时持有该锁。</translation>
    </message>
    <message>
        <source>Enable the append-only file, or delay the restart of a crashed server until the longest TTL has elapsed.</source>
        <translation>请启用 AOF 持久化，或在服务器崩溃后，等最长的 TTL 过后再重启。</translation>
    </message>
    <message>
        <source>Cluster masters do not form a Redlock deployment</source>
        <translation>集群的主节点不能构成 Redlock 部署</translation>
    </message>
    <message>
        <source>A cluster stores each lock on only one master, so no lock can be acquired on a majority of the masters.</source>
        <translation>集群中的每个锁只存储在一个主节点上，因此无法在过半数主节点上获取锁。</translation>
    </message>
    <message>
        <source>Connect with a single redis-cluster:// URI. If these are forwarded ports, use --kube or ssh=HOST.</source>
        <translation>请使用单个 redis-cluster:// URI 连接。如果这些是转发的端口，请使用 --kube 或 ssh=HOST。</translation>
    </message>
    <message>
        <source>No lock can be acquired, and existing locks cannot be verified.</source>
        <translation>无法获取任何锁，也无法验证现有的锁。</translation>
    </message>
    <message>
        <source>The Redlock deployment has an even number of masters</source>
        <translation>Redlock 部署的主节点数为偶数</translation>
    </message>
    <message>
        <source>List each independent server only once.</source>
        <translation>每台独立的服务器只能指定一次。</translation>
    </message>
    <message>
        <source>Run the masters on machines in separate failure domains.</source>
        <translation>请将各主节点部署在不同故障域的机器上。</translation>
    </message>
    <message>
        <source>A quorum requires a majority of the masters. Each unreachable master increases the risk that no lock can be acquired.</source>
        <translation>达到法定多数需要过半数的主节点可用。无法访问的主节点越多，无法获取锁的风险就越高。</translation>
    </message>
    <message>
        <source>A Sentinel stores no keys, so it has no locks to show.</source>
        <translation>Sentinel 不存储键，因此没有可显示的锁。</translation>
    </message>
    <message numerus="yes">
        <source>%1 replicas, asynchronous replication</source>
        <translation>
            <numerusform>%1 个副本，异步复制</numerusform>
        </translation>
    </message>
    <message>
        <source>Write behavior of an isolated master</source>
        <translation>主节点被隔离时的写入行为</translation>
    </message>
    <message>
        <source>Configure the master to refuse writes when no replica is connected. With this setting, locks can be acquired or released only while a replica is connected.</source>
        <translation>请将主节点配置为没有副本连接时拒绝写入。这样设置后，只有在有副本连接时才能获取或释放锁。</translation>
    </message>
    <message>
        <source>If a lagging replica is promoted, any lock acquisitions and releases that have not yet been replicated are lost.</source>
        <translation>如果滞后的副本被提升为主节点，尚未复制的锁获取和释放操作都会丢失。</translation>
    </message>
    <message>
        <source>Without these permissions, Lockscope may miss locks, holders or release events.</source>
        <translation>缺少这些权限时，Lockscope 可能遗漏锁、持有者或释放事件。</translation>
    </message>
    <message>
        <source>The server does not respond to any command, including SCRIPT KILL, until the script reaches the time limit. Locks may expire in the meantime.</source>
        <translation>在脚本运行达到时限之前，服务器不响应任何命令，包括 SCRIPT KILL。锁可能在此期间过期。</translation>
    </message>
    <message>
        <source>Set the time limit to five seconds (the default) or less.</source>
        <translation>请将时限设为 5 秒（默认值）或更短。</translation>
    </message>
    <message>
        <source>Some keys were not checked for a TTL</source>
        <translation>部分键未检查是否设置了 TTL</translation>
    </message>
    <message>
        <source>A lock without a TTL is never released if its holder crashes, and all waiters stay blocked.</source>
        <translation>如果持有者崩溃，没有 TTL 的锁将永远不会释放，并阻塞所有等待者。</translation>
    </message>
    <message>
        <source>Upgrade to %1 or a later release in this branch. Your distribution or provider may have backported the fixes, so check the package changelog.</source>
        <translation>请升级到 %1 或此分支的更高版本。您的发行版或服务商可能已向后移植了修复，请查看软件包的变更日志。</translation>
    </message>
    <message>
        <source>the reply is larger than %1 kB</source>
        <translation>响应超过 %1 kB</translation>
    </message>
    <message>
        <source>the current Redis user is unknown</source>
        <translation>当前 Redis 用户未知</translation>
    </message>
    <message>
        <source>Configure the slow log to record commands that take longer than 10 ms.</source>
        <translation>请配置慢日志，记录耗时超过 10 毫秒的命令。</translation>
    </message>
    <message numerus="yes">
        <source>scripts account for %1 of the %2 most recent entries; the slowest took %3 ms</source>
        <translation>
            <numerusform>最近 %2 条记录中有 %1 条是脚本，最慢的一条耗时 %3 毫秒</numerusform>
        </translation>
    </message>
    <message>
        <source>LATENCY LATEST: up to %1 ms (event: %2)</source>
        <translation>LATENCY LATEST：最长 %1 毫秒（事件：%2）</translation>
    </message>
    <message>
        <source>Configure the server to sync to disk every second.</source>
        <translation>请将服务器配置为每秒刷盘一次。</translation>
    </message>
    <message>
        <source>these addresses report the same run_id: %1</source>
        <translation>以下地址的 run_id 相同：%1</translation>
    </message>
    <message>
        <source>%1 of %2 masters run on %3</source>
        <translation>%2 个主节点中有 %1 个位于 %3</translation>
    </message>
    <message>
        <source>user %1 lacks these permissions: %2</source>
        <translation>用户 %1 缺少以下权限：%2</translation>
    </message>
    <message>
        <source>Grant the missing permissions only to users who need to acquire or release locks.</source>
        <translation>请仅向需要获取或释放锁的用户授予缺少的权限。</translation>
    </message>
    <message>
        <source>If the master fails now, no replica will be promoted. No lock can then be acquired or released without manual intervention.</source>
        <translation>如果主节点此时发生故障，不会有副本被提升为主节点。在人工介入之前，将无法获取或释放任何锁。</translation>
    </message>
    <message numerus="yes">
        <source>found %1 locks in %2</source>
        <translation>
            <numerusform>发现 %1 个锁，检查范围：%2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (vulnerability list as of %2)</source>
        <translation>%1（漏洞清单截至 %2）</translation>
    </message>
    <message>
        <source>notify-keyspace-events &quot;%1&quot; lacks the flags %2</source>
        <translation>notify-keyspace-events &quot;%1&quot; 缺少标志 %2</translation>
    </message>
    <message>
        <source>absolute expiry times may be wrong because Lockscope assumes that the server&apos;s clock matches the local clock</source>
        <translation>假定服务器时钟与本机一致，因此绝对过期时间可能有误</translation>
    </message>
    <message>
        <source>lock libraries can be identified only from keys, not from scripts</source>
        <translation>只能根据键识别锁组件，无法根据脚本识别</translation>
    </message>
    <message>
        <source>force-release is unavailable for libraries that use Pub/Sub, because their waiters cannot be notified</source>
        <translation>无法通知等待者，因此如果锁组件使用 Pub/Sub，则无法强制释放其锁</translation>
    </message>
    <message>
        <source>a force-release cannot be undone, because the deleted value cannot be saved in the audit log</source>
        <translation>审计日志无法保存被删除的值，因此无法撤销强制释放</translation>
    </message>
    <message>
        <source>checks the token and deletes the key in separate commands, so it may delete a lock that another client acquired in between</source>
        <translation>分两条命令校验令牌和删除键，因此可能删除其他客户端在此期间获取的锁</translation>
    </message>
    <message>
        <source>If a master loses a lock on restart, a second client can reach a quorum and acquire the lock while the first client still holds it.</source>
        <translation>如果主节点在重启时丢失了锁，即使第一个客户端仍持有该锁，第二个客户端也可能在过半数主节点上获取成功。</translation>
    </message>
    <message>
        <source>An isolated master keeps granting locks until it learns that it has been replaced. Meanwhile, the new master can grant the same locks.</source>
        <translation>被隔离的主节点在得知自己已被取代之前会继续授予锁。在此期间，新主节点也可能授予相同的锁。</translation>
    </message>
    <message>
        <source>Without the client|no-touch permission, reading a key resets its idle time. Without the object|refcount permission, Lockscope cannot determine the age of a lock whose value is a small integer.</source>
        <translation>没有 client|no-touch 权限时，读取键会重置其空闲时间。没有 object|refcount 权限时，Lockscope 无法确定值为小整数的锁的持有时长。</translation>
    </message>
    <message>
        <source>A mistake or a stolen password could wipe out every lock.</source>
        <translation>一旦误操作或密码泄露，所有锁都可能被删除。</translation>
    </message>
    <message>
        <source>Lockscope cannot tell whether this release branch includes fixes for %1</source>
        <translation>Lockscope 无法确定此版本分支是否已修复 %1</translation>
    </message>
    <message>
        <source>this permission cannot be checked in advance: ACL DRYRUN is not available (%1)</source>
        <translation>无法预先检查此权限：ACL DRYRUN 不可用（%1）</translation>
    </message>
    <message>
        <source>the doctor command runs fewer checks, and Lockscope cannot tell whether notifications are enabled until an event arrives; %1</source>
        <translation>doctor 命令的检查项会减少，且收到事件之前，Lockscope 无法确定通知是否已启用；%1</translation>
    </message>
    <message>
        <source>the server&apos;s version, role, memory usage and replicas are unknown</source>
        <translation>服务器的版本、角色、内存用量和副本信息未知</translation>
    </message>
    <message>
        <source>could not be checked: %1 failed (%2)</source>
        <translation>无法检查：%1 执行失败（%2）</translation>
    </message>
    <message>
        <source>Pub/Sub output buffer: hard limit %1, soft limit %2 for %3 s</source>
        <translation>Pub/Sub 输出缓冲区：硬限制 %1，软限制 %2 持续 %3 秒</translation>
    </message>
    <message>
        <source>clock offset: %1 ms ± %2 ms, measured with TIME</source>
        <translation>时钟偏差：%1 毫秒 ± %2 毫秒（通过 TIME 测得）</translation>
    </message>
    <message>
        <source>the clock on %1 is ahead of %4 by %2 ms ± %3 ms</source>
        <translation>%1 的时钟比 %4 快 %2 毫秒 ± %3 毫秒</translation>
    </message>
    <message>
        <source>Replicas store expiry times as absolute timestamps. After a failover, any clock skew between the old and new masters makes locks expire early or late.</source>
        <translation>副本以绝对时间戳保存过期时间。故障转移后，新旧主节点之间的时钟偏差会使锁提前或推迟过期。</translation>
    </message>
    <message>
        <source>cluster_state is %1; %2 of %3 slots are assigned, with %4 on failing nodes</source>
        <translation>cluster_state %1，已分配 %2/%3 个槽位，%4 个在故障节点上</translation>
    </message>
    <message>
        <source>One unavailable slot blocks all lock operations</source>
        <translation>只要有一个槽位不可用，所有锁操作都会受阻</translation>
    </message>
    <message>
        <source>When memory is full, attempts to acquire a lock fail (OOM). Locks can still be released.</source>
        <translation>内存已满时会拒绝新的锁（OOM）。仍可释放锁。</translation>
    </message>
    <message>
        <source>%1 (slow calls: %2; slowest: %3 ms)</source>
        <translation>%1（慢调用 %2 次，最长 %3 ms）</translation>
    </message>
    <message>
        <source>latency of %1 PINGs: minimum %2 ms, median %3 ms, maximum %4 ms</source>
        <translation>%1 次 PING 的延迟：最小 %2 毫秒，中位数 %3 毫秒，最大 %4 毫秒</translation>
    </message>
    <message>
        <source>High latency leaves the holder less time to use a lock. A lock with a short TTL may expire before the client learns that it has acquired the lock.</source>
        <translation>高延迟会缩短锁的可用时间。TTL 较短的锁可能在客户端得知获取成功之前就已过期。</translation>
    </message>
    <message>
        <source>recreates a Redlock lock on any master that has lost it. As a result, a force-released lock can reappear if a majority of the masters still have it</source>
        <translation>会在丢失锁的主节点上重建 Redlock 锁。因此，只要过半数主节点上仍有该锁，被强制释放的锁就可能重新出现</translation>
    </message>
    <message>
        <source>probably releases locks with a plain DEL, so a holder whose lock has expired can delete the next holder&apos;s lock. The server contains this library&apos;s locks, but none of its safeUpdate scripts are in the script cache</source>
        <translation>很可能直接用 DEL 释放锁，因此锁已过期的持有者可能删除下一个持有者的锁。服务器上有该锁组件的锁，但其 safeUpdate 脚本均未被缓存</translation>
    </message>
    <message>
        <source>Script-based detection of lock libraries</source>
        <translation>通过脚本识别锁组件</translation>
    </message>
    <message>
        <source>Your locks work without notifications. However, Lockscope must then infer whether a lock expired or was released, and polling may miss short-lived locks.</source>
        <translation>即使没有通知，锁也能正常工作，但 Lockscope 只能推断锁是过期还是被释放，且轮询可能漏掉短暂持有的锁。</translation>
    </message>
    <message>
        <source>Enable keyspace notifications for lock events. Notifications add a small overhead to each write. Save the setting in the configuration file so that it survives a restart.</source>
        <translation>请为锁事件启用键空间通知。通知会略微增加每次写入的开销。请将该设置保存到配置文件，以免重启后丢失。</translation>
    </message>
    <message>
        <source>appendonly is yes; the server did not report its appendfsync setting</source>
        <translation>appendonly 为 yes；未报告 appendfsync</translation>
    </message>
    <message>
        <source>Configure each master to sync every write to disk, or delay the restart of a crashed master until the longest TTL has elapsed.</source>
        <translation>请将各主节点配置为每次写入都同步到磁盘，或在主节点崩溃后，等最长的 TTL 过后再重启。</translation>
    </message>
    <message>
        <source>appendonly is off, so only the last snapshot is restored (save %1)</source>
        <translation>appendonly 已关闭，因此只能恢复最近一次快照（save %1）</translation>
    </message>
    <message>
        <source>appendonly is off and snapshots are disabled, so all data is lost on restart</source>
        <translation>appendonly 已关闭且快照已禁用，重启后所有数据都会丢失</translation>
    </message>
    <message>
        <source>appendonly is off; the server did not report its snapshot setting</source>
        <translation>appendonly 已关闭；服务器未报告其快照设置</translation>
    </message>
    <message>
        <source>A deployment with %1 masters is no more fault-tolerant than one with %2. An even number of masters can also result in a tie.</source>
        <translation>%1 个主节点的容错能力并不比 %2 个主节点更高，而且偶数个节点可能出现平票。</translation>
    </message>
    <message>
        <source>These masters run on one machine, which is a single point of failure. If that machine restarts, a majority of the masters lose their locks at once.</source>
        <translation>这些主节点运行在同一台机器上，存在单点故障风险。该机器重启时，过半数主节点会同时丢失锁。</translation>
    </message>
    <message>
        <source>role is %1 and master_link_status is %2; the last contact with the master was %3 s ago</source>
        <translation>角色 %1，master_link_status %2，上次与主节点通信是在 %3 秒前</translation>
    </message>
    <message>
        <source>No action is needed if it is acceptable for locks to be unavailable while the server is down.</source>
        <translation>如果可以接受服务器宕机期间锁不可用，则无需处理。</translation>
    </message>
    <message>
        <source>The master grants a lock before replicating it. If the master fails before the lock is replicated, the promoted replica can grant the same lock to a second client.</source>
        <translation>主节点先授予锁，再进行复制。如果主节点在复制完成前发生故障，被提升的副本可能将同一个锁授予另一个客户端。</translation>
    </message>
    <message>
        <source>%1: %2, replication lag %3 s, %4 behind the master</source>
        <translation>%1：%2，复制延迟 %3 秒，数据落后主节点 %4</translation>
    </message>
    <message>
        <source>the permissions of user %1 were checked with ACL DRYRUN</source>
        <translation>已通过 ACL DRYRUN 检查用户 %1 的权限</translation>
    </message>
    <message>
        <source>Use a dedicated user with the &apos;observer&apos; permissions (to watch locks) or the &apos;operator&apos; permissions (to watch and manage locks). See docs/access-rights.md.</source>
        <translation>请使用专用用户，并授予 observer 权限（监视锁）或 operator 权限（监视和管理锁）。参见 docs/access-rights.md。</translation>
    </message>
    <message>
        <source>A hung script can be killed only after a long timeout</source>
        <translation>脚本卡死后，要等待很久才能将其终止</translation>
    </message>
    <message>
        <source>Bring the missing Sentinels back online. Enough Sentinels must be reachable to form a majority and to meet the configured quorum. If any Sentinels were decommissioned, reset each remaining Sentinel in turn.</source>
        <translation>请恢复失联的 Sentinel。可访问的 Sentinel 数量必须超过已知 Sentinel 总数的一半，并达到配置的 quorum 值。要移除已停用的 Sentinel，请逐个重置其余的 Sentinel。</translation>
    </message>
    <message>
        <source>This Sentinel cannot vote on a failover. Clients configured with the same Sentinel addresses must rely on the other Sentinels.</source>
        <translation>此 Sentinel 无法参与故障转移投票，使用相同地址列表的客户端只能依赖其他 Sentinel。</translation>
    </message>
    <message>
        <source>All locks found so far have a TTL. However, some keys were not read, so there may still be locks with no TTL.</source>
        <translation>已读取的键中未发现没有 TTL 的锁，但未读取的键中可能存在这样的锁。</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 locks have no TTL (%3). Scope: %4</source>
        <translation>
            <numerusform>%2 个锁中有 %1 个没有 TTL（%3）；检查范围：%4</numerusform>
        </translation>
    </message>
    <message>
        <source>traces are unavailable, so diagnoses cannot identify clients or find deadlocks</source>
        <translation>无法跟踪，因此诊断不能识别客户端或发现死锁</translation>
    </message>
    <message>
        <source>without a trace, clients that poll a lock cannot be detected, and fewer lock ages are known</source>
        <translation>不跟踪时无法检测轮询锁的客户端，且已知持有时长的锁更少</translation>
    </message>
    <message>
        <source>does not check the token when it releases or renews a lock, so a holder whose lock has expired can delete or extend the next holder&apos;s lock (RQ 3.1 checks the token)</source>
        <translation>释放或续期时不检查令牌，因此锁已过期的持有者可能删除下一个持有者的锁或为其续期（RQ 3.1 会检查令牌）</translation>
    </message>
    <message>
        <source>Lockscope must poll this server</source>
        <translation>Lockscope 必须轮询此服务器</translation>
    </message>
    <message>
        <source>Each window, watch and recorder sends these commands. Some providers bill for them.</source>
        <translation>每个窗口、监视和记录器都会发送这些命令。部分服务商会对其计费。</translation>
    </message>
    <message>
        <source>To send fewer commands, use --match or --pace gentle.</source>
        <translation>如需减少命令数量，请使用 --match 或 --pace gentle。</translation>
    </message>
    <message>
        <source>the command rate was not measured, because the scans took too long</source>
        <translation>扫描耗时过长，未能测量命令速率</translation>
    </message>
    <message>
        <source>a watch of this server sent %1 commands/s after its first scan</source>
        <translation>对此服务器的监视在首次扫描后每秒发送 %1 条命令</translation>
    </message>
    <message>
        <source>This server blocks CONFIG, so use your provider&apos;s console or the configuration file: %1.</source>
        <translation>此服务器禁用了 CONFIG，请使用服务商的控制台或配置文件：%1。</translation>
    </message>
</context>
<context>
    <name>lockscope::DoctorPage</name>
    <message>
        <source>Doctor</source>
        <translation>体检</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>&amp;Copy as text</source>
        <translation>复制为文本(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>导出(&amp;E)…</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Save the findings</source>
        <translation>保存结果</translation>
    </message>
    <message>
        <source>Text (*.txt);;JSON (*.json)</source>
        <translation>文本 (*.txt);;JSON (*.json)</translation>
    </message>
    <message>
        <source>Progress of the checks</source>
        <translation>检查进度</translation>
    </message>
    <message>
        <source>Check &amp;again</source>
        <translation>再次检查(&amp;A)</translation>
    </message>
    <message>
        <source>Run the checks again (F5)</source>
        <translation>重新运行检查（F5）</translation>
    </message>
    <message>
        <source>Run chec&amp;ks</source>
        <translation>运行检查(&amp;K)</translation>
    </message>
    <message>
        <source>The checks have not run yet. They are read-only and take a few seconds.</source>
        <translation>尚未运行检查。检查是只读的，需要几秒钟。</translation>
    </message>
    <message>
        <source>Connect to a server to run the checks.</source>
        <translation>请连接到服务器以运行检查。</translation>
    </message>
    <message>
        <source>Checking the server and its keys…</source>
        <translation>正在检查服务器及其键…</translation>
    </message>
    <message>
        <source>Permissions and affected features</source>
        <translation>权限及受影响的功能</translation>
    </message>
    <message>
        <source>The server is not responding. The checks will run as soon as it is available again.</source>
        <translation>服务器没有响应。服务器恢复响应后将立即运行检查。</translation>
    </message>
    <message>
        <source>Outdated: a server has been disconnected or replaced since the checks ran at %1.</source>
        <translation>结果已过时：上次检查（%1）之后，有服务器断开连接或被替换。</translation>
    </message>
    <message>
        <source>Show or hide findings in this category: %1</source>
        <translation>显示或隐藏此类检查结果：%1</translation>
    </message>
    <message>
        <source>Results: %1. Checked at %2.</source>
        <translation>结果：%1。检查时间：%2。</translation>
    </message>
</context>
<context>
    <name>lockscope::DoctorReport</name>
    <message>
        <source>all %1 servers</source>
        <translation>全部 %1 台服务器</translation>
    </message>
    <message>
        <source>seen:</source>
        <translation>所见：</translation>
    </message>
    <message>
        <source>why:</source>
        <translation>原因：</translation>
    </message>
    <message>
        <source>mend:</source>
        <translation>修正：</translation>
    </message>
    <message>
        <source>more:</source>
        <translation>更多：</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Good</source>
        <translation>正常</translation>
    </message>
    <message>
        <source>Worth knowing</source>
        <translation>值得了解</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Serious</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Could not be checked</source>
        <translation>无法检查</translation>
    </message>
    <message>
        <source>allowed</source>
        <translation>允许</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>没有</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>serious: %1</source>
        <translation>严重：%1</translation>
    </message>
    <message>
        <source>warnings: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>could not be checked: %1</source>
        <translation>无法检查：%1</translation>
    </message>
    <message>
        <source>worth knowing: %1</source>
        <translation>值得了解：%1</translation>
    </message>
    <message>
        <source>good: %1</source>
        <translation>正常：%1</translation>
    </message>
    <message>
        <source>%1; in %2</source>
        <translation>%1；用时 %2</translation>
    </message>
    <message>
        <source>server type not reported</source>
        <translation>未报告服务器类型</translation>
    </message>
    <message>
        <source>Missing permissions and their effects</source>
        <translation>缺少的权限及其影响</translation>
    </message>
    <message>
        <source>Incomplete: %1</source>
        <translation>不完整：%1</translation>
    </message>
    <message>
        <source>Is this deployment safe for locks? %1</source>
        <translation>此部署能否安全地用于锁？%1</translation>
    </message>
</context>
<context>
    <name>lockscope::Doubts</name>
    <message>
        <source>the value is data (an object, a list or text) rather than a token</source>
        <translation>值是数据（对象、列表或文本），而不是令牌</translation>
    </message>
    <message>
        <source>the value is a number, which may be a counter or a setting</source>
        <translation>值是数字，可能是计数器或设置</translation>
    </message>
    <message>
        <source>the value is a status rather than a holder, and the key has no TTL</source>
        <translation>值是状态而非持有者，且键没有 TTL</translation>
    </message>
    <message>
        <source>the value indicates that the lock is not held</source>
        <translation>值表明锁未被持有</translation>
    </message>
    <message>
        <source>the key name suggests a session, token, checksum or other data that only resembles a lock</source>
        <translation>键名表明这是会话、令牌、校验和或其他只是形似锁的数据</translation>
    </message>
    <message>
        <source>&apos;lock&apos; is only part of a longer word in the key name, and the value does not identify a holder</source>
        <translation>“lock”只是键名中某个单词的一部分，且值未标识持有者</translation>
    </message>
    <message>
        <source>the key name does not suggest a lock, and the TTL is unusually long for a lock</source>
        <translation>从键名看不像是锁，且 TTL 远长于一般的锁</translation>
    </message>
    <message>
        <source>the key name does not indicate a lock</source>
        <translation>键名未表明这是锁</translation>
    </message>
    <message>
        <source>no field of the hash identifies a holder</source>
        <translation>哈希中没有能标识持有者的字段</translation>
    </message>
    <message>
        <source>the key matches this lock format, but other data can have the same format</source>
        <translation>该键符合此锁格式，但其他数据也可能有相同格式</translation>
    </message>
    <message>
        <source>the value may be a status rather than a lock</source>
        <translation>该值可能是状态，而不是锁</translation>
    </message>
    <message>
        <source>the key looks like a lock but has no TTL, so it may be ordinary data</source>
        <translation>该键看起来像锁，但没有 TTL，因此可能只是普通数据</translation>
    </message>
    <message>
        <source>the key is renewed regularly, but its name and value are not typical of a lock</source>
        <translation>该键会定期续期，但其名称和值不像典型的锁</translation>
    </message>
    <message>
        <source>the key name suggests a lock-related setting or statistic</source>
        <translation>键名表明这是与锁有关的设置或统计数据</translation>
    </message>
    <message>
        <source>the key name and the TTL suggest an account lockout after failed sign-in attempts</source>
        <translation>键名和 TTL 表明这可能是登录失败后的账号锁定</translation>
    </message>
    <message>
        <source>the key could instead be a cached flag or a rate limit counter</source>
        <translation>该键也可能是缓存的标志或限流计数器</translation>
    </message>
    <message>
        <source>the elements in this key may represent locked resources rather than holders</source>
        <translation>此键中的元素可能是被锁定的资源，而不是持有者</translation>
    </message>
    <message>
        <source>similar keys live longer than typical locks, so these keys probably store IDs rather than locks</source>
        <translation>同类键的存活时间比一般的锁更长，保存的很可能是 ID 而不是锁</translation>
    </message>
    <message>
        <source>keys with similar names are too numerous or too long-lived, so they are unlikely to be locks</source>
        <translation>名称相似的键数量过多或存活过久，不像是锁</translation>
    </message>
</context>
<context>
    <name>lockscope::DurationEdit</name>
    <message>
        <source>ms</source>
        <translation>毫秒</translation>
    </message>
    <message>
        <source>s</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>min</source>
        <translation>分</translation>
    </message>
    <message>
        <source>Unit of %1</source>
        <translation>%1的单位</translation>
    </message>
</context>
<context>
    <name>lockscope::DurationText</name>
    <message>
        <source>%1 s</source>
        <comment>seconds with one decimal</comment>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 m %2 s</source>
        <translation>%1 分 %2 秒</translation>
    </message>
    <message>
        <source>%1 h %2 m</source>
        <translation>%1 小时 %2 分</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 天 %2 小时</translation>
    </message>
</context>
<context>
    <name>lockscope::EmptyText</name>
    <message>
        <source>Connecting…</source>
        <translation>正在连接…</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>No locks at the moment</source>
        <translation>当前没有锁</translation>
    </message>
    <message>
        <source>No locks</source>
        <translation>没有锁</translation>
    </message>
    <message>
        <source>Sorting…</source>
        <translation>正在排序…</translation>
    </message>
    <message>
        <source>No locks to show yet</source>
        <translation>尚无可显示的锁</translation>
    </message>
    <message>
        <source>Connect to another server, or try the sandbox.</source>
        <translation>连接到另一台服务器，或试用沙箱。</translation>
    </message>
    <message>
        <source>Connection lost. Reconnecting…</source>
        <translation>连接已断开，正在重新连接…</translation>
    </message>
    <message>
        <source>No locks match the filter</source>
        <translation>没有锁符合筛选条件</translation>
    </message>
    <message>
        <source>Scanning the keyspace…</source>
        <translation>正在扫描键空间…</translation>
    </message>
    <message>
        <source>No locks found so far.</source>
        <translation>目前尚未发现锁。</translation>
    </message>
    <message>
        <source>No locks among the keys that were read</source>
        <translation>已读取的键中没有锁</translation>
    </message>
    <message>
        <source>This database has no locks, but %1.</source>
        <translation>此数据库中没有锁，但%1。</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>No locks were held at that time</source>
        <translation>当时没有任何锁被持有</translation>
    </message>
    <message>
        <source>This sandbox is available only in this window. Use Acquire (Ctrl+N) to create a lock.</source>
        <translation>此沙箱仅在此窗口中可用。使用“获取”（Ctrl+N）可创建锁。</translation>
    </message>
    <message>
        <source>No matches yet; %1% of the keys have not been scanned</source>
        <translation>暂无匹配项；还有 %1% 的键未扫描</translation>
    </message>
    <message>
        <source>Use Deep scan (Shift+F5) to read the keys that were skipped by sampling.</source>
        <translation>使用深度扫描（Shift+F5）可读取抽样时跳过的键。</translation>
    </message>
    <message>
        <source>No matches among the keys that were read</source>
        <translation>已读取的键中没有匹配项</translation>
    </message>
    <message>
        <source>No locks were recorded at that time</source>
        <translation>当时没有锁的记录</translation>
    </message>
    <message>
        <source>Use Connect (Ctrl+O) to choose a server.</source>
        <translation>请通过“连接”（Ctrl+O）选择服务器。</translation>
    </message>
    <message>
        <source>No locks found in the readable keys</source>
        <translation>可读取的键中未发现锁</translation>
    </message>
    <message>
        <source>Some keys may be locks. To show them, click the button next to the filter.</source>
        <translation>部分键可能是锁。点击筛选框旁的按钮可显示这些键。</translation>
    </message>
    <message>
        <source>Lockscope is polling, so it may miss locks that are held briefly between scans.</source>
        <translation>Lockscope 正在轮询，可能错过两次扫描之间短暂持有的锁。</translation>
    </message>
    <message>
        <source>The scan is complete. To search for locks with unusual names, use “Find my locks”.</source>
        <translation>扫描已完成。使用“查找我的锁”可搜索名称特殊的锁。</translation>
    </message>
    <message>
        <source>Press Enter to look up a key immediately.</source>
        <translation>按 Enter 可立即查询某个键。</translation>
    </message>
    <message>
        <source>Press Esc in the filter box to clear it, or Enter to look up a key on the server.</source>
        <translation>在筛选框中按 Esc 可清除筛选，按 Enter 可在服务器上查询某个键。</translation>
    </message>
</context>
<context>
    <name>lockscope::EnvironmentStrip</name>
    <message>
        <source>PRODUCTION</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>STAGING</source>
        <translation>预发布环境</translation>
    </message>
    <message>
        <source>DEVELOPMENT</source>
        <translation>开发环境</translation>
    </message>
</context>
<context>
    <name>lockscope::ErrorText</name>
    <message>
        <source>wrong usage</source>
        <translation>用法错误</translation>
    </message>
    <message>
        <source>host not found</source>
        <translation>找不到主机</translation>
    </message>
    <message>
        <source>cannot connect</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>TLS failed</source>
        <translation>TLS 失败</translation>
    </message>
    <message>
        <source>not authenticated</source>
        <translation>未通过身份验证</translation>
    </message>
    <message>
        <source>permission denied</source>
        <translation>权限不足</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>not a Redis reply</source>
        <translation>不是 Redis 响应</translation>
    </message>
    <message>
        <source>this connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>the server is not ready</source>
        <translation>服务器尚未就绪</translation>
    </message>
    <message>
        <source>the server is busy</source>
        <translation>服务器正忙</translation>
    </message>
    <message>
        <source>the server is out of memory</source>
        <translation>服务器内存不足</translation>
    </message>
    <message>
        <source>not supported</source>
        <translation>不支持</translation>
    </message>
    <message>
        <source>the lock is not held with that token</source>
        <translation>该锁当前并非由此令牌持有</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>cannot write the file</source>
        <translation>无法写入文件</translation>
    </message>
    <message>
        <source>see --help</source>
        <translation>请参阅 --help</translation>
    </message>
    <message>
        <source>the server may be blocked or stopped; try a longer --timeout</source>
        <translation>服务器可能被阻塞或已停止；可尝试增大 --timeout</translation>
    </message>
    <message>
        <source>check free space and permissions</source>
        <translation>请检查可用空间和权限</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>未达到多数</translation>
    </message>
    <message>
        <source>cannot read the file</source>
        <translation>无法读取文件</translation>
    </message>
    <message>
        <source>ssh failed</source>
        <translation>ssh 失败</translation>
    </message>
    <message>
        <source>the server may be blocked or stopped</source>
        <translation>服务器可能被阻塞或已停止</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>未在时限内响应</translation>
    </message>
    <message>
        <source>the server refused the command</source>
        <translation>服务器拒绝了该命令</translation>
    </message>
    <message>
        <source>writes to production are not enabled</source>
        <translation>未启用对生产环境的写入</translation>
    </message>
    <message>
        <source>the server does not accept writes</source>
        <translation>服务器不接受写入</translation>
    </message>
    <message>
        <source>no such key</source>
        <translation>键不存在</translation>
    </message>
    <message>
        <source>the lock is already held</source>
        <translation>该锁已被持有</translation>
    </message>
    <message>
        <source>the lease has expired</source>
        <translation>租约已过期</translation>
    </message>
    <message>
        <source>internal error</source>
        <translation>内部错误</translation>
    </message>
    <message>
        <source>check the input</source>
        <translation>请检查输入</translation>
    </message>
    <message>
        <source>enter a username and password</source>
        <translation>请输入用户名和密码</translation>
    </message>
    <message>
        <source>nothing was sent; enable writes first (Ctrl+Shift+W)</source>
        <translation>未发送任何命令；请先启用写入（Ctrl+Shift+W）</translation>
    </message>
    <message>
        <source>check that the server is running, listens on this address, and is not blocked by a firewall</source>
        <translation>请确认服务器正在运行、正在监听此地址，且未被防火墙拦截</translation>
    </message>
    <message>
        <source>provide the username and password in the URI, in $REDISCLI_AUTH or with --password-file</source>
        <translation>请通过 URI、$REDISCLI_AUTH 或 --password-file 提供用户名和密码</translation>
    </message>
    <message>
        <source>nothing was changed; try again when the connection is restored</source>
        <translation>未做任何更改；请在连接恢复后重试</translation>
    </message>
    <message>
        <source>wait until the server has loaded its data or reconnected to its master</source>
        <translation>请等待服务器加载完数据或重新连接到主节点</translation>
    </message>
    <message>
        <source>check the current holder before you continue</source>
        <translation>请先检查当前持有者再继续</translation>
    </message>
    <message>
        <source>another client may now hold the lock; use a longer TTL, or renew earlier</source>
        <translation>该锁现在可能由其他客户端持有；请使用更长的 TTL，或更早续期</translation>
    </message>
    <message>
        <source>run the command again if needed</source>
        <translation>如有需要，请重新运行该命令</translation>
    </message>
    <message>
        <source>check the file&apos;s name, permissions and contents</source>
        <translation>请检查文件的名称、权限和内容</translation>
    </message>
    <message>
        <source>please report this error and include the log</source>
        <translation>请附上日志报告此问题</translation>
    </message>
    <message>
        <source>a long-running command is blocking the server; wait until it finishes</source>
        <translation>有长时间运行的命令正在阻塞服务器；请等待其完成</translation>
    </message>
    <message>
        <source>this version does not support the operation</source>
        <translation>此版本不支持该操作</translation>
    </message>
    <message>
        <source>check the host name in the URI and your DNS settings</source>
        <translation>请检查 URI 中的主机名和您的 DNS 设置</translation>
    </message>
    <message>
        <source>locks can still be released, but acquiring a lock requires free memory</source>
        <translation>仍可释放锁，但获取锁需要空闲内存</translation>
    </message>
    <message>
        <source>nothing was sent because writes are disabled; use --arm, or click Enable writes in the window</source>
        <translation>写入已禁用，因此未发送任何命令；请使用 --arm，或在窗口中点击“启用写入”</translation>
    </message>
    <message>
        <source>canceled</source>
        <translation>已取消</translation>
    </message>
    <message>
        <source>the adapter failed</source>
        <translation>适配器出错</translation>
    </message>
    <message>
        <source>nothing was sent; to allow writes, turn off Read-only and reconnect</source>
        <translation>未发送任何命令；要允许写入，请关闭“只读”并重新连接</translation>
    </message>
    <message>
        <source>check the certificate, the cacert option and the host name. If the port does not use TLS, use redis:// instead of rediss://</source>
        <translation>请检查证书、cacert 选项和主机名。如果该端口不使用 TLS，请使用 redis:// 代替 rediss://</translation>
    </message>
    <message>
        <source>nothing was sent; to allow writes, run the command without --read-only</source>
        <translation>未发送任何命令；如需写入，请去掉 --read-only 后运行</translation>
    </message>
    <message>
        <source>connect to the master, or wait until the master has enough replicas</source>
        <translation>请连接主节点，或等待主节点有足够的副本</translation>
    </message>
    <message>
        <source>a script is blocking the server; if the script has not written any data, you can stop it with SCRIPT KILL</source>
        <translation>有脚本正在阻塞服务器；若其尚未写入数据，可用 SCRIPT KILL 停止</translation>
    </message>
    <message>
        <source>bring the failed masters back online; a majority must be reachable</source>
        <translation>请恢复故障的主节点；必须有过半数的主节点可以访问</translation>
    </message>
    <message>
        <source>see docs/test-your-own-lock.md for the adapter protocol</source>
        <translation>适配器协议见 docs/test-your-own-lock.md</translation>
    </message>
    <message>
        <source>a function is blocking the server; if the function has not written any data, you can stop it with FUNCTION KILL</source>
        <translation>某个函数正在阻塞服务器；如果该函数尚未写入数据，可以使用 FUNCTION KILL 将其停止</translation>
    </message>
    <message>
        <source>cannot connect through Kubernetes</source>
        <translation>无法通过 Kubernetes 连接</translation>
    </message>
    <message>
        <source>if kubectl is waiting for a login, run kubectl get pods in a terminal first. Otherwise, the server may be blocked, or the timeout may be too short</source>
        <translation>如果 kubectl 正在等待登录，请先在终端中运行 kubectl get pods。否则，服务器可能被阻塞，或者超时时间太短</translation>
    </message>
    <message>
        <source>read the password from a Secret with --kube-secret NAME[:KEY], or provide it in the URI, in $REDISCLI_AUTH or with --password-file</source>
        <translation>请使用 --kube-secret NAME[:KEY] 从 Secret 读取密码，或者通过 URI、$REDISCLI_AUTH 或 --password-file 提供密码</translation>
    </message>
    <message>
        <source>check your kubectl login and the names of the target and the Secret; docs/kubernetes.md lists the required permissions</source>
        <translation>请检查 kubectl 的登录状态以及目标和 Secret 的名称；docs/kubernetes.md 列出了所需的权限</translation>
    </message>
    <message>
        <source>wait for the lock to be released, or contact the holder</source>
        <translation>请等待锁释放，或联系持有者</translation>
    </message>
    <message>
        <source>check that kubectl can reach the cluster and that Redis is running at this address. Specify a service as svc/NAME. To use a different address or port, specify it in a URI</source>
        <translation>请确认 kubectl 能访问集群，且 Redis 正在此地址上运行。Service 应写作 svc/NAME。如需使用其他地址或端口，请在 URI 中指定</translation>
    </message>
    <message>
        <source>check that ssh can connect to the host without prompting (check the SSH agent, your key and known_hosts)</source>
        <translation>请确认 ssh 无需交互输入即可连接该主机（检查 SSH agent、密钥和 known_hosts）</translation>
    </message>
    <message>
        <source>check that the host and port point to a Redis server</source>
        <translation>请确认该主机和端口指向 Redis 服务器</translation>
    </message>
    <message>
        <source>the lock may have expired or been released; also check that the key name and the database are correct</source>
        <translation>锁可能已过期或已被释放；另请确认键名和数据库是否正确</translation>
    </message>
    <message>
        <source>use --wait to wait longer, or contact the holder</source>
        <translation>请用 --wait 延长等待时间，或联系持有者</translation>
    </message>
    <message>
        <source>this server is not part of a cluster. For a single master, use redis://HOST:PORT. For Sentinel, use redis-sentinel://HOST,HOST?master=NAME. For Redlock, specify one URI per master</source>
        <translation>此服务器不属于集群。连接单个主节点请使用 redis://HOST:PORT，连接 Sentinel 请使用 redis-sentinel://HOST,HOST?master=NAME，连接 Redlock 请为每个主节点指定一个 URI</translation>
    </message>
    <message>
        <source>ask an administrator for the missing ACL permission; docs/access-rights.md lists the permissions needed to view and to release locks</source>
        <translation>请向管理员申请缺少的 ACL 权限；docs/access-rights.md 列出了查看和释放锁所需的权限</translation>
    </message>
    <message>
        <source>check the state of the key and the server</source>
        <translation>请检查该键和服务器的状态</translation>
    </message>
    <message>
        <source>this operation is not supported with the current server, file, program or settings</source>
        <translation>当前的服务器、文件、程序或设置不支持此操作</translation>
    </message>
    <message>
        <source>the command may have run, so it was not retried; check the lock before you continue</source>
        <translation>命令可能已经执行，因此未重试；请先检查锁的状态再继续</translation>
    </message>
    <message>
        <source>nothing was sent because the saved connection %1 is read-only, and --arm does not override that setting. To allow writes, turn off Read-only in the connection dialog, or set &quot;read_only&quot;: false in %2</source>
        <translation>未发送任何命令；已保存的连接 %1 为只读，--arm 不会覆盖该设置。如需写入，请在连接对话框中取消勾选“只读”，或在 %2 中设置 &quot;read_only&quot;: false</translation>
    </message>
</context>
<context>
    <name>lockscope::FamiliesDialog</name>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Revert</source>
        <translation>还原(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Your declarations</source>
        <translation>您的声明(&amp;Y)</translation>
    </message>
    <message>
        <source>Libraries</source>
        <translation>库</translation>
    </message>
    <message>
        <source>built in</source>
        <translation>内置</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Lease and renewal</source>
        <translation>租约与续期</translation>
    </message>
    <message>
        <source>Force-release</source>
        <translation>强制释放</translation>
    </message>
    <message>
        <source>There is no families file yet.</source>
        <translation>尚未创建锁组件定义文件。</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Lock libraries</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>&amp;All libraries</source>
        <translation>所有锁组件(&amp;A)</translation>
    </message>
    <message>
        <source>Search by library, family name or key</source>
        <translation>按锁组件、声明名称或键搜索</translation>
    </message>
    <message>
        <source>All libraries</source>
        <translation>所有锁组件</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>来源</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>错误</translation>
    </message>
    <message>
        <source>Effect on the holder</source>
        <translation>对持有者的影响</translation>
    </message>
    <message>
        <source>This file is not valid UTF-8 and cannot be edited here.</source>
        <translation>此文件不是有效的 UTF-8 文本，无法在此编辑。</translation>
    </message>
    <message>
        <source>The file was changed by another program.</source>
        <translation>文件已被其他程序更改。</translation>
    </message>
    <message>
        <source>Fix the errors first: a file with errors cannot be loaded</source>
        <translation>请先修复错误：有错误的文件无法加载</translation>
    </message>
    <message>
        <source>Save and apply the file (%1)</source>
        <translation>保存并应用文件（%1）</translation>
    </message>
    <message>
        <source>You have unsaved changes.</source>
        <translation>有未保存的更改。</translation>
    </message>
    <message>
        <source>Family</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>Click Save to keep your changes, or close the dialog again to discard them.</source>
        <translation>点击“保存”保留更改，或再次关闭对话框放弃更改。</translation>
    </message>
    <message numerus="yes">
        <source>Saved. %Ln custom families are active.</source>
        <translation>
            <numerusform>已保存。%Ln 个自定义锁组件已生效。</numerusform>
        </translation>
    </message>
    <message>
        <source>Click Save to overwrite the external changes, or Revert to load them.</source>
        <translation>点击“保存”可覆盖外部更改，点击“还原”可加载外部更改。</translation>
    </message>
    <message>
        <source>The file will be created when you save. The example rules have no effect until you uncomment them.</source>
        <translation>保存时会创建该文件。示例规则在取消注释之前不起作用。</translation>
    </message>
</context>
<context>
    <name>lockscope::FamilyFaults</name>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>另有 %Ln 项</numerusform>
        </translation>
    </message>
    <message>
        <source>Your families file is active, but has warnings.</source>
        <translation>您的锁组件定义文件已生效，但存在警告。</translation>
    </message>
    <message>
        <source>Your families file has errors. The previous declarations remain active.</source>
        <translation>您的锁组件定义文件有错误。之前的声明仍然有效。</translation>
    </message>
    <message>
        <source>Your families file has errors and was not loaded.</source>
        <translation>您的锁组件定义文件有错误，未能加载。</translation>
    </message>
</context>
<context>
    <name>lockscope::FamilyFile</name>
    <message>
        <source>the key has no TTL</source>
        <translation>键没有 TTL</translation>
    </message>
    <message>
        <source>the key has a TTL</source>
        <translation>键有 TTL</translation>
    </message>
    <message>
        <source>the file is larger than 1 MiB</source>
        <translation>文件大于 1 MiB</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is a built-in family: choose another name</source>
        <translation>“%1”是内置锁组件：请另选名称</translation>
    </message>
    <message>
        <source>the line is longer than 8192 bytes</source>
        <translation>此行超过 8192 字节</translation>
    </message>
    <message>
        <source>declared in %1, line %2</source>
        <translation>在 %1 第 %2 行声明</translation>
    </message>
    <message>
        <source>unknown key &apos;%1&apos; (did you mean &apos;%2&apos;?)</source>
        <translation>未知的配置项“%1”（是否应为“%2”？）</translation>
    </message>
    <message>
        <source>unknown key &apos;%1&apos;</source>
        <translation>未知的键“%1”</translation>
    </message>
    <message>
        <source>&apos;%1&apos; has no value</source>
        <translation>“%1”没有值</translation>
    </message>
    <message>
        <source>the regular expression has no named group; for example: ^(?&lt;host&gt;[^:]+):(?&lt;pid&gt;\d+)$</source>
        <translation>正则表达式没有命名分组；例如：^(?&lt;host&gt;[^:]+):(?&lt;pid&gt;\d+)$</translation>
    </message>
    <message>
        <source>this section has no &apos;pattern&apos;</source>
        <translation>此节缺少“pattern”</translation>
    </message>
    <message>
        <source>this family has no &apos;key&apos;</source>
        <translation>此锁组件缺少“key”</translation>
    </message>
    <message>
        <source>a name is missing</source>
        <translation>缺少名称</translation>
    </message>
    <message>
        <source>the token does not match the declared format</source>
        <translation>令牌与声明的格式不符</translation>
    </message>
    <message>
        <source>unknown family &apos;%1&apos;</source>
        <translation>未知的锁组件“%1”</translation>
    </message>
    <message>
        <source>the family &apos;%1&apos; is already declared on line %2</source>
        <translation>锁组件“%1”已在第 %2 行声明</translation>
    </message>
    <message>
        <source>expected KEY = VALUE, [SECTION] or a # comment</source>
        <translation>应为 KEY = VALUE、[SECTION] 或 # 注释</translation>
    </message>
    <message>
        <source>the line contains %1: save the file as UTF-8, or write the byte as \xHH if it is part of the name</source>
        <translation>该行包含%1：请将文件保存为 UTF-8；如果该字节是名称的一部分，请写作 \xHH</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is already set on line %2</source>
        <translation>“%1”已在第 %2 行设置</translation>
    </message>
    <message>
        <source>&apos;%1&apos; must be one of: %2</source>
        <translation>“%1”必须是以下值之一：%2</translation>
    </message>
    <message>
        <source>invalid regular expression: %1, at character %2</source>
        <translation>无效的正则表达式：%1，位于第 %2 个字符</translation>
    </message>
    <message>
        <source>&apos;confidence&apos; must be a number from 0.5 to 1</source>
        <translation>“confidence”必须是 0.5 到 1 之间的数字</translation>
    </message>
    <message>
        <source>&apos;%1&apos; can be used only with %2</source>
        <translation>“%1”只能与 %2 一起使用</translation>
    </message>
    <message>
        <source>\x must be followed by two hexadecimal digits</source>
        <translation>\x 之后必须是两位十六进制数字</translation>
    </message>
    <message>
        <source>&lt;key&gt; is reserved for the whole key: choose another name</source>
        <translation>&lt;key&gt; 是表示整个键的保留名称：请选择其他名称</translation>
    </message>
    <message>
        <source>the placeholder &lt;%1&gt; appears twice</source>
        <translation>占位符 &lt;%1&gt; 出现了两次</translation>
    </message>
    <message>
        <source>this line is outside any section; add a header such as [family NAME] above it</source>
        <translation>此行不属于任何节；请在其上方添加 [family NAME] 之类的节标题</translation>
    </message>
    <message>
        <source>&apos;token&apos; must be a regular expression between slashes, or one of: %1</source>
        <translation>“token”必须是用斜杠括起的正则表达式，或以下值之一：%1</translation>
    </message>
    <message>
        <source>&apos;script&apos; must have the form: SHA1 DESCRIPTION, VERSION</source>
        <translation>“script”的格式必须为：SHA1 说明, 版本</translation>
    </message>
    <message>
        <source>this pattern matches every key; include at least one literal character</source>
        <translation>此模式匹配所有键；请至少包含一个字面字符</translation>
    </message>
    <message>
        <source>the placeholder &lt;%1&gt; is missing from some of this family&apos;s key patterns; use &lt;key&gt;, which is always available</source>
        <translation>此锁组件的部分键模式中缺少占位符 &lt;%1&gt;；请改用 &lt;key&gt;，它在所有模式中都可用</translation>
    </message>
    <message>
        <source>&apos;length&apos; must be a byte count from 0 to 1024, or a range such as 16-32</source>
        <translation>“length”必须是 0 到 1024 之间的字节数，或 16-32 这样的范围</translation>
    </message>
    <message>
        <source>&apos;wake-ttl&apos; must be between 1 and 86400000 milliseconds</source>
        <translation>“wake-ttl”必须在 1 到 86400000 毫秒之间</translation>
    </message>
    <message>
        <source>owner pattern in %1, line %2</source>
        <translation>%1 第 %2 行的持有者模式</translation>
    </message>
    <message>
        <source>&apos;&lt;&apos; starts a placeholder such as &lt;name&gt;. Placeholder names can contain only letters, digits, hyphens and underscores; write \&lt; for a literal &apos;&lt;&apos;</source>
        <translation>“&lt;”表示占位符（如 &lt;name&gt;）的开始。占位符名称只能包含字母、数字、连字符和下划线；要表示“&lt;”本身，请写作 \&lt;</translation>
    </message>
    <message>
        <source>a pattern must be 1 to 1024 characters long</source>
        <translation>模式的长度必须为 1 到 1024 个字符</translation>
    </message>
    <message>
        <source>the value is too long to be a token</source>
        <translation>值太长，不可能是令牌</translation>
    </message>
    <message>
        <source>the value must be valid UTF-8 and no longer than 500 bytes</source>
        <translation>值必须是不超过 500 字节的有效 UTF-8 文本</translation>
    </message>
    <message>
        <source>too many different family names have been declared since startup; restart Lockscope</source>
        <translation>Lockscope 启动以来声明的锁组件名称过多；请重启 Lockscope</translation>
    </message>
    <message>
        <source>the file declares more than %1 families</source>
        <translation>文件中声明的锁组件超过 %1 个</translation>
    </message>
    <message>
        <source>the key has a different type than the one declared</source>
        <translation>键的类型与声明的类型不符</translation>
    </message>
    <message>
        <source>the pattern ends with a backslash</source>
        <translation>模式以反斜杠结尾</translation>
    </message>
    <message>
        <source>&apos;[&apos; has no closing &apos;]&apos;; write &apos;\[&apos; for a literal bracket</source>
        <translation>“[”缺少对应的“]”；要表示方括号本身，请写作“\[”</translation>
    </message>
    <message>
        <source>this name must refer to a key other than the lock&apos;s own key</source>
        <translation>此名称不能解析为锁键本身</translation>
    </message>
    <message>
        <source>the key has no holder information at the location that this family declares</source>
        <translation>该键在此锁组件声明的位置没有持有者信息</translation>
    </message>
    <message>
        <source>the line contains an invisible character: %1. Remove the character. If it is part of the name, write its bytes as \xHH instead</source>
        <translation>该行包含不可见字符：%1。请删除该字符；如果它是名称的一部分，请将其字节写作 \xHH</translation>
    </message>
    <message>
        <source>a section header must be [family NAME], [group NAME] or [owner NAME]. NAME can contain up to 40 letters, digits, hyphens, underscores or periods</source>
        <translation>节标题必须是 [family NAME]、[group NAME] 或 [owner NAME]。NAME 最多可包含 40 个字母、数字、连字符、下划线或句点</translation>
    </message>
    <message>
        <source>the group &apos;%1&apos; is already declared on line %2</source>
        <translation>分组“%1”已在第 %2 行声明</translation>
    </message>
    <message>
        <source>the file declares more than %1 groups</source>
        <translation>文件声明的分组超过 %1 个</translation>
    </message>
    <message>
        <source>&apos;usual-hold&apos; must be a duration with a unit, such as 500ms, 90s, 15m, 2h or 7d</source>
        <translation>“usual-hold”必须是带单位的时长，例如 500ms、90s、15m、2h 或 7d</translation>
    </message>
    <message>
        <source>this group has no &apos;key&apos;</source>
        <translation>此分组缺少“key”</translation>
    </message>
    <message>
        <source>this pattern gives the role to every key on the server</source>
        <translation>此模式会将该角色应用于服务器上的所有键</translation>
    </message>
    <message>
        <source>&apos;usual-hold&apos; cannot be used with role = none</source>
        <translation>“usual-hold”不能与 role = none 同时使用</translation>
    </message>
    <message>
        <source>the quotation marks are part of the regular expression. Remove them, or write /%1/ if the token contains them</source>
        <translation>引号会被当作正则表达式的一部分。请删除引号；如果令牌包含引号，请写成 /%1/</translation>
    </message>
    <message>
        <source>the groups have more than %1 &apos;key&apos; patterns. Use * to cover several keys with one pattern</source>
        <translation>各分组的“key”模式总数超过 %1 个。请使用 * 让一个模式匹配多个键</translation>
    </message>
</context>
<context>
    <name>lockscope::FamilyPreview</name>
    <message>
        <source>matches</source>
        <translation>匹配</translation>
    </message>
    <message>
        <source>Keys that the declarations match</source>
        <translation>与声明匹配的键</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>所有者</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Connect to a server to see which of its keys match.</source>
        <translation>连接服务器即可查看哪些键匹配。</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %L2 keys scanned</source>
        <translation>
            <numerusform>已扫描 %L2 个键中的 %L1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>%L1 matching</source>
        <translation>%L1 个匹配</translation>
    </message>
    <message>
        <source>Complete: %1, %2</source>
        <translation>完整：%1，%2</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 及另外 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 is a better match</source>
        <translation>%1 匹配度更高</translation>
    </message>
    <message>
        <source>Search a&amp;gain</source>
        <translation>重新搜索(&amp;G)</translation>
    </message>
    <message>
        <source>Searching for matches</source>
        <translation>正在搜索匹配项</translation>
    </message>
    <message>
        <source>Fix the errors to see matches.</source>
        <translation>修复错误后即可查看匹配项。</translation>
    </message>
    <message>
        <source>No families are declared yet. To try the example, remove the # at the start of its lines.</source>
        <translation>尚未声明任何锁组件。要试用示例，请删除示例各行开头的 #。</translation>
    </message>
    <message>
        <source>Sampling keys…</source>
        <translation>正在对键抽样…</translation>
    </message>
    <message>
        <source>Sample only: %1, %2</source>
        <translation>仅为抽样结果：%1，%2</translation>
    </message>
    <message>
        <source>Showing matches for the last valid version of your declarations:</source>
        <translation>上一版有效声明的匹配结果：</translation>
    </message>
    <message>
        <source>This search was superseded by a newer one.</source>
        <translation>此搜索已被新的搜索取代。</translation>
    </message>
    <message>
        <source>the key belongs to another library&apos;s lock</source>
        <translation>该键属于另一锁组件的锁</translation>
    </message>
    <message>
        <source>Section</source>
        <translation>配置节</translation>
    </message>
    <message>
        <source>in the group, and listed as a lock</source>
        <translation>属于该分组，并列为锁</translation>
    </message>
    <message>
        <source>in the group, but not listed</source>
        <translation>属于该分组，但不列出</translation>
    </message>
    <message>
        <source>No keys match these sections: %1</source>
        <translation>没有键与这些配置节匹配：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::FaultButtons</name>
    <message>
        <source>Manual faults</source>
        <translation>手动故障</translation>
    </message>
    <message>
        <source>Inject fault:</source>
        <translation>注入故障：</translation>
    </message>
    <message>
        <source>This fault disrupts the server and is available only in a sandbox</source>
        <translation>此故障会干扰服务器，只能在沙箱中使用</translation>
    </message>
    <message>
        <source>Select “Allow manual network faults” before you start the run</source>
        <translation>请在开始运行前选中“允许手动注入网络故障”</translation>
    </message>
    <message>
        <source>Available only during a run</source>
        <translation>仅在运行期间可用</translation>
    </message>
</context>
<context>
    <name>lockscope::FaultEditor</name>
    <message>
        <source>at 1s</source>
        <translation>1s 时</translation>
    </message>
    <message>
        <source>once</source>
        <translation>一次</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>添加</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>at</source>
        <translation>于</translation>
    </message>
    <message>
        <source>for</source>
        <translation>持续</translation>
    </message>
    <message>
        <source>every</source>
        <translation>每隔</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>Fault duration</source>
        <translation>故障持续时间</translation>
    </message>
    <message>
        <source>default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Repeat interval</source>
        <translation>重复间隔</translation>
    </message>
    <message>
        <source>No faults are scheduled.</source>
        <translation>没有计划注入的故障。</translation>
    </message>
    <message>
        <source>Scheduled faults</source>
        <translation>计划的故障</translation>
    </message>
    <message>
        <source>Additional parameters</source>
        <translation>其他参数</translation>
    </message>
    <message>
        <source>Add this fault to the list (Enter)</source>
        <translation>将此故障添加到列表（Enter）</translation>
    </message>
    <message>
        <source>Remove the selected fault (Del)</source>
        <translation>移除所选故障（Del）</translation>
    </message>
    <message>
        <source>no additional parameters</source>
        <translation>没有其他参数</translation>
    </message>
    <message>
        <source>This fault disrupts the server and is available only in a sandbox</source>
        <translation>此故障会干扰服务器，只能在沙箱中使用</translation>
    </message>
</context>
<context>
    <name>lockscope::FilterBar</name>
    <message>
        <source>Filter locks</source>
        <translation>筛选锁</translation>
    </message>
    <message>
        <source>Number of locks</source>
        <translation>锁的数量</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln locks</source>
        <translation>
            <numerusform>%Ln 个锁中的 %1 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, incomplete</source>
        <comment>a number of locks</comment>
        <translation>%1，不完整</translation>
    </message>
    <message>
        <source>%1, sorting…</source>
        <comment>a number of locks</comment>
        <translation>%1，正在排序…</translation>
    </message>
    <message>
        <source>Views</source>
        <translation>视图</translation>
    </message>
    <message>
        <source>Saved views</source>
        <translation>已保存的视图</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %Ln rows</source>
        <translation>
            <numerusform>%1 / %Ln 行</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 so far</source>
        <comment>a number of locks</comment>
        <translation>目前 %1</translation>
    </message>
    <message>
        <source>How the filter was interpreted</source>
        <translation>筛选条件的解析方式</translation>
    </message>
    <message numerus="yes">
        <source>%Ln possible locks</source>
        <comment>keys</comment>
        <translation>
            <numerusform>%Ln 个疑似锁</numerusform>
        </translation>
    </message>
    <message>
        <source>Invalid filter: %1</source>
        <translation>无效的筛选条件：%1</translation>
    </message>
    <message>
        <source>Keys that might be locks. Click to show them in the table, and hover over a key to see the evidence.</source>
        <translation>可能是锁的键。点击可在表格中显示，将鼠标悬停在键上可查看依据。</translation>
    </message>
    <message>
        <source>&lt;p&gt;All terms must match. Plain words are matched against the key, token and holder; patterns with &lt;b&gt;*&lt;/b&gt; or &lt;b&gt;?&lt;/b&gt; must match the whole key.&lt;/p&gt;&lt;p&gt;state:held, no_ttl, due, stale, quorum, minority · family:plain · mode:read · type:hash · key:orders · holder:worker-7 · holder:=worker-7 (exact match) · ttl&amp;lt;5s · ttl&amp;gt;1m · held&amp;gt;1m · renewals&amp;gt;10 · waiters&amp;gt;0 · missed&amp;gt;0 · stuck: (all possibly stuck locks) · stuck:no_ttl&lt;/p&gt;</source>
        <translation>&lt;p&gt;必须匹配所有条件。普通文字与键、令牌和持有者匹配；含 &lt;b&gt;*&lt;/b&gt; 或 &lt;b&gt;?&lt;/b&gt; 的模式必须匹配整个键。&lt;/p&gt;&lt;p&gt;state:held, no_ttl, due, stale, quorum, minority · family:plain · mode:read · type:hash · key:orders · holder:worker-7 · holder:=worker-7（精确匹配） · ttl&amp;lt;5s · ttl&amp;gt;1m · held&amp;gt;1m · renewals&amp;gt;10 · waiters&amp;gt;0 · missed&amp;gt;0 · stuck:（所有可能卡住的锁） · stuck:no_ttl&lt;/p&gt;</translation>
    </message>
    <message>
        <source>Saved views: save and reuse a filter, sort order and columns (Ctrl+Shift+V)</source>
        <translation>已保存的视图：保存并复用筛选条件、排序方式和列设置（Ctrl+Shift+V）</translation>
    </message>
    <message>
        <source>Find a job, key or holder, or filter: orders:*, held&gt;1m</source>
        <translation>查找任务、键或持有者，或筛选：orders:*、held&gt;1m</translation>
    </message>
</context>
<context>
    <name>lockscope::FilterRemarks</name>
    <message>
        <source>&apos;%1:&apos; is not a filter field. Did you mean &apos;%2:&apos;? To search for this text, enclose it in double quotes.</source>
        <translation>“%1:”不是筛选字段。您是否想输入“%2:”？要搜索该文本，请用双引号将其括起来。</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is treated as text to search for in keys and holders. To filter by state, use state:%1</source>
        <translation>“%1”被视为要在键和持有者中搜索的文本。要按状态筛选，请使用 state:%1</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is treated as text to search for in keys and holders. To show possibly stuck locks, type stuck: (with the colon)</source>
        <translation>“%1”被视为要在键和持有者中搜索的文本。要显示可能卡住的锁，请输入 stuck:（含冒号）</translation>
    </message>
    <message>
        <source>Without a unit, %1 means seconds. For minutes, use %1m.</source>
        <translation>%1 不带单位时表示秒。要表示分钟，请使用 %1m。</translation>
    </message>
</context>
<context>
    <name>lockscope::FilterSyntax</name>
    <message>
        <source>the closing quote is missing</source>
        <translation>缺少右引号</translation>
    </message>
    <message>
        <source>expected a duration such as 500ms, 30s, 5m, 2h or 1d</source>
        <translation>应为时长，例如 500ms、30s、5m、2h 或 1d</translation>
    </message>
    <message>
        <source>expected a whole number</source>
        <translation>应为整数</translation>
    </message>
    <message>
        <source>the value is missing</source>
        <translation>缺少值</translation>
    </message>
    <message>
        <source>expected one of %1</source>
        <translation>应为以下之一：%1</translation>
    </message>
    <message>
        <source>unknown family; run &apos;lockscope-cli families&apos; to list the valid names</source>
        <translation>未知的锁组件；运行 &apos;lockscope-cli families&apos; 可列出有效名称</translation>
    </message>
    <message>
        <source>expected %1:NAME</source>
        <translation>应为 %1:NAME</translation>
    </message>
    <message>
        <source>unknown field; you can compare ttl, held, renewals, waiters, missed or db. To search for text, enclose it in double quotes</source>
        <translation>未知字段；可比较的字段有 ttl、held、renewals、waiters、missed 和 db。要搜索文本，请用双引号将其括起来</translation>
    </message>
    <message>
        <source>&apos;or&apos; is not supported; a lock must match all terms of the filter</source>
        <translation>不支持 &apos;or&apos;；锁必须满足所有筛选条件</translation>
    </message>
    <message>
        <source>to negate a term, put ! directly in front of it</source>
        <translation>要对某个条件取反，请在其前面直接加上 !</translation>
    </message>
    <message>
        <source>use only spaces to separate terms</source>
        <translation>只能用空格分隔各个条件</translation>
    </message>
    <message>
        <source>%1 supports only these operators: %2</source>
        <translation>%1 仅支持以下运算符：%2</translation>
    </message>
    <message>
        <source>this is not a valid term. Separate terms with spaces. To search for text, enclose it in double quotes</source>
        <translation>不是有效的条件。请用空格分隔各个条件。要搜索文本，请用双引号将其括起来</translation>
    </message>
</context>
<context>
    <name>lockscope::FindLocksDialog</name>
    <message>
        <source>&amp;Watch these</source>
        <translation>监视这些(&amp;W)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Find my locks</source>
        <translation>查找我的锁</translation>
    </message>
    <message>
        <source>Patterns found</source>
        <translation>找到的模式</translation>
    </message>
    <message>
        <source>Pattern</source>
        <translation>模式</translation>
    </message>
    <message>
        <source>Locks seen</source>
        <translation>发现的锁</translation>
    </message>
    <message>
        <source>Confidence</source>
        <translation>置信度</translation>
    </message>
    <message>
        <source>Without TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message numerus="yes">
        <source>%L1 of %L2 keys scanned, %L3 read</source>
        <translation>
            <numerusform>已扫描 %L1 / %L2 个键，读取 %L3 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Complete: %1</source>
        <translation>完整：%1</translation>
    </message>
    <message>
        <source>%L1 %</source>
        <translation>%L1 %</translation>
    </message>
    <message>
        <source>For example:
%1</source>
        <translation>例如：
%1</translation>
    </message>
    <message>
        <source>Search a&amp;gain</source>
        <translation>重新搜索(&amp;G)</translation>
    </message>
    <message>
        <source>Searching for locks</source>
        <translation>正在查找锁</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>Sampling keys…</source>
        <translation>正在对键抽样…</translation>
    </message>
    <message>
        <source>No lock patterns were found.</source>
        <translation>未找到锁的键模式。</translation>
    </message>
    <message>
        <source>Search again while locks are held, or connect to another database on this server.</source>
        <translation>请在有锁被持有时重新查找，或连接到该服务器的另一个数据库。</translation>
    </message>
    <message>
        <source>Sample only: %1</source>
        <translation>仅为抽样：%1</translation>
    </message>
    <message>
        <source>No lock patterns were found in the keys that were read.</source>
        <translation>在已读取的键中未找到锁的键模式。</translation>
    </message>
    <message>
        <source>Some keys were not read.</source>
        <translation>部分键未读取。</translation>
    </message>
    <message numerus="yes">
        <source>%1: library %2, %3 locks seen, confidence %4</source>
        <translation>
            <numerusform>%1：锁组件 %2，发现 %3 个锁，置信度 %4</numerusform>
        </translation>
    </message>
    <message>
        <source>This search samples the keyspace and suggests key patterns that look like locks. Nothing is changed on the server.</source>
        <translation>此查找会对键空间抽样，并列出疑似锁的键模式。不会更改服务器上的任何内容。</translation>
    </message>
</context>
<context>
    <name>lockscope::FindingCard</name>
    <message>
        <source>Why it matters</source>
        <translation>为何重要</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>How to fix it</source>
        <translation>修复方法</translation>
    </message>
    <message>
        <source>Learn more</source>
        <translation>了解更多</translation>
    </message>
    <message>
        <source>Commands to fix it</source>
        <translation>修复命令</translation>
    </message>
    <message>
        <source>Copy the commands for use in redis-cli</source>
        <translation>复制命令以在 redis-cli 中使用</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Copy the commands for this finding: %1</source>
        <translation>复制此检查结果的命令：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::ForceReleaseController</name>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>History is read-only. Press Esc to return to the live view.</source>
        <translation>历史视图为只读。按 Esc 返回实时视图。</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>Not connected to the server</source>
        <translation>未连接到服务器</translation>
    </message>
    <message>
        <source>Force-release is disabled in presentation mode because the holder is hidden. Press F8 to leave presentation mode.</source>
        <translation>投屏模式会隐藏持有者，因此无法强制释放。按 F8 退出投屏模式。</translation>
    </message>
    <message>
        <source>This production connection is read-only. Enable writes first.</source>
        <translation>此生产连接为只读。请先启用写入。</translation>
    </message>
</context>
<context>
    <name>lockscope::ForceReleaseDialog</name>
    <message>
        <source>&amp;Force-release</source>
        <translation>强制释放(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Force-release a lock</source>
        <translation>强制释放锁</translation>
    </message>
    <message>
        <source>Force-release %1 locks</source>
        <translation>强制释放 %1 个锁</translation>
    </message>
    <message>
        <source>Releasing</source>
        <translation>正在释放</translation>
    </message>
    <message>
        <source>Result: %1</source>
        <translation>结果：%1</translation>
    </message>
    <message>
        <source>Nothing to release</source>
        <translation>没有可释放的锁</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Releasing…</source>
        <translation>正在释放…</translation>
    </message>
    <message>
        <source>Hand &amp;back</source>
        <translation>归还(&amp;B)</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>停止(&amp;T)</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Handing back: %1</source>
        <translation>正在交还：%1</translation>
    </message>
    <message>
        <source>PRODUCTION – %1</source>
        <translation>生产环境 – %1</translation>
    </message>
    <message>
        <source>Lock to release</source>
        <translation>要释放的锁</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Force-release %1 locks</source>
        <translation>
            <numerusform>强制释放 %1 个锁(&amp;F)</numerusform>
        </translation>
    </message>
    <message>
        <source>Try aga&amp;in</source>
        <translation>重试(&amp;I)</translation>
    </message>
    <message>
        <source>Release &amp;even if the holder changes</source>
        <translation>即使持有者变更也释放(&amp;E)</translation>
    </message>
    <message>
        <source>The lock has changed since you selected it. Nothing was sent.</source>
        <translation>选中该锁后，其状态已发生变化。未发送任何命令。</translation>
    </message>
    <message>
        <source>Review the change and confirm again.</source>
        <translation>请查看变化，然后再次确认。</translation>
    </message>
    <message>
        <source>Waiting for the server&apos;s reply</source>
        <translation>正在等待服务器的响应</translation>
    </message>
    <message>
        <source>Select the connection to close</source>
        <translation>请选择要关闭的连接</translation>
    </message>
    <message>
        <source>The lock could not be read</source>
        <translation>无法读取锁</translation>
    </message>
    <message>
        <source>&amp;Force-release %1 holders</source>
        <translation>强制释放 %1 个持有者(&amp;F)</translation>
    </message>
    <message>
        <source>Checking for the next holder…</source>
        <translation>正在检查下一个持有者…</translation>
    </message>
    <message numerus="yes">
        <source>The safety limit is %n locks per action. You can change it in Preferences.</source>
        <translation>
            <numerusform>安全上限为每次操作 %n 个锁，可在“首选项”中修改。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Next %n locks…</source>
        <translation>
            <numerusform>下一批 %n 个锁…</numerusform>
        </translation>
    </message>
    <message>
        <source>The token is not checked. If another client acquires the lock just before the release, that client&apos;s lock is released instead.</source>
        <translation>不检查令牌。如果其他客户端恰好在释放前获取了该锁，被释放的将是该客户端的锁。</translation>
    </message>
    <message>
        <source>&amp;Force-release %1 keys</source>
        <translation>强制释放 %1 个键(&amp;F)</translation>
    </message>
    <message>
        <source>Restores the previous token if you still hold the lock</source>
        <translation>如果您仍持有该锁，则恢复先前的令牌</translation>
    </message>
    <message>
        <source>Acknowledge the warning above first</source>
        <translation>请先确认上方的警告</translation>
    </message>
    <message>
        <source>Batch %1 of %2 covers %3 of the %4 selected locks (%5 remaining).</source>
        <translation>第 %1 批（共 %2 批）包含所选 %4 个锁中的 %3 个（剩余 %5 个）。</translation>
    </message>
    <message>
        <source>Rereads the lock and asks for confirmation before making any changes</source>
        <translation>重新读取锁，并在进行任何更改之前请求确认</translation>
    </message>
    <message>
        <source>The holder has changed. Release the new holder&apos;s lock, or cancel.</source>
        <translation>持有者已变更。请释放新持有者的锁，或取消操作。</translation>
    </message>
    <message>
        <source>Each action is limited to one lock until you fix the safety limit setting: %1</source>
        <translation>修正安全上限设置之前，每次操作只能处理 1 个锁：%1</translation>
    </message>
    <message>
        <source>More options</source>
        <translation>更多选项</translation>
    </message>
    <message>
        <source>Reading the locks: %L1 left</source>
        <translation>正在读取锁：剩余 %L1 个</translation>
    </message>
    <message>
        <source>Confirm (Ctrl+Enter)</source>
        <translation>确认（Ctrl+Enter）</translation>
    </message>
</context>
<context>
    <name>lockscope::GoToTimeDialog</name>
    <message>
        <source>Go to time</source>
        <translation>跳转到时间</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>跳转(&amp;G)</translation>
    </message>
    <message>
        <source>%1 is in the future.</source>
        <translation>%1 是未来的时间。</translation>
    </message>
    <message>
        <source>%1, %2 ago</source>
        <translation>%1，%2前</translation>
    </message>
    <message>
        <source>Enter an absolute or relative time, or paste a timestamp from a log.</source>
        <translation>输入绝对时间或相对时间，也可以粘贴日志中的时间戳。</translation>
    </message>
</context>
<context>
    <name>lockscope::GrantPanel</name>
    <message>
        <source>Co&amp;py token</source>
        <translation>复制令牌(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Extend</source>
        <translation>续期(&amp;E)</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>State:</source>
        <translation>状态：</translation>
    </message>
    <message>
        <source>Token:</source>
        <translation>令牌：</translation>
    </message>
    <message>
        <source>Valid for:</source>
        <translation>有效期：</translation>
    </message>
    <message>
        <source>Held by you</source>
        <translation>由您持有</translation>
    </message>
    <message>
        <source>Released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>Fencing token:</source>
        <translation>防护令牌：</translation>
    </message>
    <message>
        <source>Masters:</source>
        <translation>主节点：</translation>
    </message>
    <message>
        <source>&amp;Release now</source>
        <translation>立即释放(&amp;R)</translation>
    </message>
    <message>
        <source>Key:</source>
        <translation>键：</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>%1, %2 left</source>
        <translation>%1，剩余 %2</translation>
    </message>
    <message>
        <source>Database:</source>
        <translation>数据库：</translation>
    </message>
    <message>
        <source>held</source>
        <translation>持有此锁</translation>
    </message>
    <message>
        <source>held by another client</source>
        <translation>由其他客户端持有</translation>
    </message>
    <message>
        <source>lost the lock</source>
        <translation>已丢失锁</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Renew automatically</source>
        <translation>自动续期</translation>
    </message>
    <message>
        <source>Remaining validity</source>
        <translation>剩余有效期</translation>
    </message>
    <message>
        <source>Renew automaticall&amp;y every %1</source>
        <translation>每 %1 自动续期(&amp;Y)</translation>
    </message>
    <message>
        <source>Released. Other clients can now acquire the lock.</source>
        <translation>已释放。其他客户端现在可以获取该锁。</translation>
    </message>
    <message>
        <source>expired or released</source>
        <translation>已过期或已释放</translation>
    </message>
    <message>
        <source>R&amp;eset TTL to %1</source>
        <translation>将 TTL 重置为 %1(&amp;E)</translation>
    </message>
</context>
<context>
    <name>lockscope::GroupDeclarer</name>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Added %1 to %2.</source>
        <translation>已将 %1 添加到 %2。</translation>
    </message>
    <message>
        <source>The declaration was removed from %1.</source>
        <translation>已从 %1 中移除该声明。</translation>
    </message>
</context>
<context>
    <name>lockscope::GroupRows</name>
    <message>
        <source>Holder %1</source>
        <translation>持有者 %1</translation>
    </message>
    <message>
        <source>(several holders)</source>
        <translation>（多个持有者）</translation>
    </message>
    <message>
        <source>(unknown holders)</source>
        <translation>（未知持有者）</translation>
    </message>
    <message>
        <source>(other groups)</source>
        <translation>（其他锁组）</translation>
    </message>
    <message>
        <source>%L1 held</source>
        <translation>持有 %L1 个</translation>
    </message>
    <message>
        <source>Current finding: %1</source>
        <translation>当前发现：%1</translation>
    </message>
    <message>
        <source>These tokens do not name a process, so the locks may belong to different holders.</source>
        <translation>这些令牌未指明进程，因此这些锁可能属于不同的持有者。</translation>
    </message>
    <message>
        <source>expanded group %1, %2</source>
        <translation>已展开的分组 %1，%2</translation>
    </message>
    <message>
        <source>collapsed group %1, %2</source>
        <translation>已折叠的分组 %1，%2</translation>
    </message>
    <message>
        <source>now</source>
        <translation>现在</translation>
    </message>
</context>
<context>
    <name>lockscope::GuiOptions</name>
    <message>
        <source>Read the password from the first line of this file.</source>
        <translation>从此文件的第一行读取密码。</translation>
    </message>
    <message>
        <source>How much load a scan may put on the server: auto, gentle or full.</source>
        <translation>允许扫描对服务器造成的负载级别：auto、gentle 或 full。</translation>
    </message>
    <message>
        <source>Command timeout in milliseconds.</source>
        <translation>命令超时时间，单位为毫秒。</translation>
    </message>
    <message>
        <source>Read the Sentinels&apos; password from the first line of this file.</source>
        <translation>从此文件的第一行读取 Sentinel 的密码。</translation>
    </message>
    <message>
        <source>Save the window as a PNG after the first complete scan, then exit.</source>
        <translation>在首次完整扫描后将窗口保存为 PNG，然后退出。</translation>
    </message>
    <message>
        <source>--connection cannot be used with --uri or --sandbox</source>
        <translation>--connection 不能与 --uri 或 --sandbox 同时使用</translation>
    </message>
    <message>
        <source>--%1 cannot be used with a link, which already specifies a server</source>
        <translation>--%1 不能与链接同时使用，因为链接已指定了服务器</translation>
    </message>
    <message>
        <source>--sandbox and --uri cannot be used together</source>
        <translation>--sandbox 与 --uri 不能同时使用</translation>
    </message>
    <message>
        <source>--listen must be auto, notifications, tracking or poll</source>
        <translation>--listen 只能是 auto、notifications、tracking 或 poll</translation>
    </message>
    <message>
        <source>--environment (or $LOCKSCOPE_ENVIRONMENT) must be production, staging or development</source>
        <translation>--environment（或 $LOCKSCOPE_ENVIRONMENT）必须是 production、staging 或 development</translation>
    </message>
    <message>
        <source>--enable-notifications changes the server&apos;s configuration, which --read-only does not allow: remove one of the two options</source>
        <translation>--enable-notifications 会更改服务器配置，而 --read-only 不允许更改：请去掉其中一个选项</translation>
    </message>
    <message>
        <source>--theme must be light, dark or system</source>
        <translation>--theme 只能是 light、dark 或 system</translation>
    </message>
    <message>
        <source>--timeout must be at least 1 millisecond</source>
        <translation>--timeout 不能小于 1 毫秒</translation>
    </message>
    <message>
        <source>--pace must be auto, gentle or full</source>
        <translation>--pace 只能是 auto、gentle 或 full</translation>
    </message>
    <message>
        <source>Open a saved connection in its own tab. Can be specified more than once.</source>
        <translation>在单独的标签页中打开已保存的连接；可重复指定。</translation>
    </message>
    <message>
        <source>Start a temporary local server with demo locks.</source>
        <translation>启动带演示锁的临时本地服务器。</translation>
    </message>
    <message>
        <source>Block all write commands before they are sent to the server.</source>
        <translation>拦截所有写命令，不发送到服务器。</translation>
    </message>
    <message>
        <source>Environment of the server: production, staging or development (default: $LOCKSCOPE_ENVIRONMENT, or the last used setting). Production is read-only unless you enable writes.</source>
        <translation>服务器所属环境：production、staging 或 development（默认：$LOCKSCOPE_ENVIRONMENT，或上次使用的设置）。生产环境在启用写入之前为只读。</translation>
    </message>
    <message>
        <source>Treat only keys that match this pattern as locks. Can be specified more than once.</source>
        <translation>仅将匹配此模式的键视为锁。可多次指定。</translation>
    </message>
    <message>
        <source>Change detection method: auto, notifications, tracking or poll (default: the last used setting).</source>
        <translation>变更检测方式：auto、notifications、tracking 或 poll（默认：上次使用的设置）。</translation>
    </message>
    <message>
        <source>Color theme: light, dark or system.</source>
        <translation>配色主题：light、dark 或 system。</translation>
    </message>
    <message>
        <source>--deployment cannot be used with %1</source>
        <translation>--deployment 不能与 %1 同时使用</translation>
    </message>
    <message>
        <source>a URI, a link or a recording</source>
        <translation>URI、链接或录制文件</translation>
    </message>
    <message>
        <source>Inspect and safely release distributed locks in Redis.</source>
        <translation>查看并安全释放 Redis 中的分布式锁。</translation>
    </message>
    <message>
        <source>Connect through kubectl, for example shop/svc/redis or CONTEXT/NAMESPACE/POD.</source>
        <translation>通过 kubectl 连接，例如 shop/svc/redis 或 CONTEXT/NAMESPACE/POD。</translation>
    </message>
    <message>
        <source>Read the password from this Kubernetes Secret.</source>
        <translation>从此 Kubernetes Secret 读取密码。</translation>
    </message>
    <message>
        <source>--connection and --kube cannot be used together</source>
        <translation>不能同时使用 --connection 和 --kube</translation>
    </message>
    <message>
        <source>--kube-secret cannot be combined with another password option</source>
        <translation>--kube-secret 不能与其他密码选项同时使用</translation>
    </message>
    <message>
        <source>Server to watch (default: $LOCKSCOPE_URI if set, otherwise redis://127.0.0.1:6379/0). For Redlock, specify this option once per master.</source>
        <translation>要监视的服务器（默认：$LOCKSCOPE_URI；未设置时为 redis://127.0.0.1:6379/0）。使用 Redlock 时，请为每个主节点各指定一次此选项。</translation>
    </message>
    <message>
        <source>Maximum number of keys to verify per second (default: the last used setting). If no limit is set, the rate adapts to server load.</source>
        <translation>每秒最多校验的键数（默认：上次使用的设置）。未设上限时，速率随服务器负载调整。</translation>
    </message>
    <message>
        <source>Configure the server to send the keyspace notifications that Lockscope needs.</source>
        <translation>在服务器上启用 Lockscope 所需的键空间通知。</translation>
    </message>
    <message>
        <source>Run this command to get the password. The command runs again if the server rejects the password.</source>
        <translation>运行此命令获取密码。如果服务器拒绝该密码，会重新运行此命令。</translation>
    </message>
    <message>
        <source>File that declares your own lock families (default: $LOCKSCOPE_FAMILIES_FILE if set, otherwise lockscope/families.conf).</source>
        <translation>锁组件定义文件，用于声明自定义锁组件（默认：$LOCKSCOPE_FAMILIES_FILE；未设置时为 lockscope/families.conf）。</translation>
    </message>
    <message>
        <source>Open this recording instead of connecting to a server.</source>
        <translation>打开此录制文件，而不连接服务器。</translation>
    </message>
    <message>
        <source>A link to a lock, copied from the Lockscope window.</source>
        <translation>从 Lockscope 窗口中复制的锁链接。</translation>
    </message>
    <message>
        <source>--budget must be between 1 and %1 keys per second</source>
        <translation>--budget 必须介于 1 和 %1 之间（单位：键/秒）</translation>
    </message>
    <message>
        <source>Use a saved connection (NAME or GROUP/NAME) instead of --uri.</source>
        <translation>使用已保存的连接（NAME 或 GROUP/NAME）代替 --uri。</translation>
    </message>
    <message>
        <source>Server URI, in the format that --uri accepts.</source>
        <translation>服务器 URI，格式与 --uri 相同。</translation>
    </message>
    <message>
        <source>--enable-notifications requires --listen to be auto or notifications</source>
        <translation>--enable-notifications 要求 --listen 为 auto 或 notifications</translation>
    </message>
    <message>
        <source>Databases to watch, such as 0,3-5 or all (default: the database in the URI).</source>
        <translation>要监视的数据库，例如 0,3-5 或 all（默认：URI 中的数据库）。</translation>
    </message>
    <message>
        <source>How often to rerun the password command (default: 4m). Specify &apos;off&apos; to disable periodic reruns.</source>
        <translation>重新运行密码命令的间隔（默认：4m）。指定 off 可禁用定期运行。</translation>
    </message>
    <message>
        <source>specify either one recording or a server, not both</source>
        <translation>请指定一个录制文件或一台服务器，不能同时指定两者</translation>
    </message>
    <message>
        <source>Show the history of a shared recorder: a socket, ssh:// or kube://.</source>
        <translation>显示共享录制器的历史：套接字、ssh:// 或 kube://。</translation>
    </message>
</context>
<context>
    <name>lockscope::Guide</name>
    <message>
        <source>&amp;No</source>
        <translation>否(&amp;N)</translation>
    </message>
    <message>
        <source>saved connection %1</source>
        <translation>已保存的连接 %1</translation>
    </message>
    <message>
        <source>C&amp;onnect</source>
        <translation>连接(&amp;O)</translation>
    </message>
    <message>
        <source>%1 is not held.</source>
        <translation>%1 未被持有。</translation>
    </message>
    <message>
        <source>The key does not exist on the server.</source>
        <translation>服务器上不存在该键。</translation>
    </message>
    <message>
        <source>This link connects to %1.</source>
        <translation>此链接将连接到 %1。</translation>
    </message>
    <message>
        <source>The server is not one of your saved connections. Connect only if you trust the source of the link.</source>
        <translation>该服务器不在您已保存的连接中。请仅在信任链接来源时连接。</translation>
    </message>
    <message>
        <source>Lockscope will look up %1 when the server responds.</source>
        <translation>连接成功后将查找 %1。</translation>
    </message>
</context>
<context>
    <name>lockscope::HeldLocksQuestion</name>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>You still hold locks</source>
        <translation>您仍持有锁</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>以及另外 %Ln 个</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You still hold %Ln locks:</source>
        <translation>
            <numerusform>您仍持有 %Ln 个锁：</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Release and continue</source>
        <translation>释放并继续(&amp;R)</translation>
    </message>
    <message>
        <source>Some locks could not be released.</source>
        <translation>部分锁未能释放。</translation>
    </message>
    <message>
        <source>&amp;Keep until they expire</source>
        <translation>保留至过期(&amp;K)</translation>
    </message>
    <message>
        <source>Try again, or keep the locks until they expire.</source>
        <translation>请重试，或保留这些锁直到过期。</translation>
    </message>
    <message>
        <source>If you release the locks, other clients can acquire them immediately. If you keep them, they are no longer renewed and will expire within %1.</source>
        <translation>如果释放这些锁，其他客户端可以立即获取。如果保留这些锁，续期将停止，锁会在 %1内过期。</translation>
    </message>
</context>
<context>
    <name>lockscope::HelpDialogs</name>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>About Lockscope</source>
        <translation>关于 Lockscope</translation>
    </message>
    <message>
        <source>Built with Qt %1.</source>
        <translation>使用 Qt %1 构建。</translation>
    </message>
    <message>
        <source>Pause or resume the table</source>
        <translation>暂停或继续更新表格</translation>
    </message>
    <message>
        <source>Open the lock&apos;s menu</source>
        <translation>打开锁的菜单</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选条件</translation>
    </message>
    <message>
        <source>Free software under the GNU General Public License, version 3 or later, without any warranty.</source>
        <translation>自由软件，遵循 GNU 通用公共许可证第 3 版或更高版本。不提供任何担保。</translation>
    </message>
    <message>
        <source>Inspect and safely release distributed locks in Redis.</source>
        <translation>查看并安全释放 Redis 中的分布式锁。</translation>
    </message>
    <message>
        <source>Switch to saved views 1 to 9</source>
        <translation>切换到第 1 至 9 个已保存的视图</translation>
    </message>
    <message>
        <source>Table and filter box</source>
        <translation>表格和筛选框</translation>
    </message>
    <message>
        <source>Open the history of the selected lock or group</source>
        <translation>打开所选锁或锁组的历史</translation>
    </message>
    <message>
        <source>Select all listed locks</source>
        <translation>选择列出的所有锁</translation>
    </message>
    <message>
        <source>Expand or collapse a group</source>
        <translation>展开或折叠分组</translation>
    </message>
</context>
<context>
    <name>lockscope::History</name>
    <message>
        <source>audit log %1: %2</source>
        <translation>审计日志 %1：%2</translation>
    </message>
    <message>
        <source>entry %1 is missing</source>
        <translation>条目 %1 缺失</translation>
    </message>
    <message>
        <source>entry %1 was altered</source>
        <translation>条目 %1 已被修改</translation>
    </message>
    <message>
        <source>the audit log has no entry %1</source>
        <translation>审计日志中没有条目 %1</translation>
    </message>
    <message>
        <source>locked by %1</source>
        <translation>已被 %1 锁定</translation>
    </message>
    <message>
        <source>entry %1 and all later entries were removed</source>
        <translation>条目 %1 及其后的所有条目已被删除</translation>
    </message>
    <message numerus="yes">
        <source>the rows after row %1 were removed; the log previously had %2 rows</source>
        <translation>
            <numerusform>第 %1 行之后的行已被删除；日志原有 %2 行</numerusform>
        </translation>
    </message>
    <message>
        <source>entry %1 is not linked to the previous entry in the hash chain</source>
        <translation>条目 %1 在哈希链中未链接到前一条目</translation>
    </message>
    <message numerus="yes">
        <source>the file is missing; it previously contained %1 rows</source>
        <translation>
            <numerusform>文件缺失；它此前包含 %1 行</numerusform>
        </translation>
    </message>
    <message>
        <source>cannot check whether the log was truncated, because its checkpoint file %1 is corrupt. The checkpoint file will be recreated when the next entry is written</source>
        <translation>检查点文件 %1 已损坏，无法检查日志是否被截断。写入下一个条目时会重建检查点文件</translation>
    </message>
    <message>
        <source>the log has been replaced: entry %1 differs from the entry that was originally written</source>
        <translation>日志已被替换：条目 %1 与最初写入的不同</translation>
    </message>
    <message>
        <source>the file was written by a newer version of Lockscope</source>
        <translation>该文件由更高版本的 Lockscope 写入</translation>
    </message>
</context>
<context>
    <name>lockscope::HistoryModel</name>
    <message>
        <source>Held for</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>Renewals</source>
        <translation>续期次数</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Holds</source>
        <translation>次数</translation>
    </message>
    <message>
        <source>Longest</source>
        <translation>最长</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>合计</translation>
    </message>
    <message>
        <source>Forced</source>
        <translation>强制</translation>
    </message>
    <message>
        <source>Held since</source>
        <translation>开始持有</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>约 %1</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 之前</translation>
    </message>
</context>
<context>
    <name>lockscope::HoldEnd</name>
    <message>
        <source>evicted</source>
        <translation>已淘汰</translation>
    </message>
    <message>
        <source>lost in a restart</source>
        <translation>在重启中丢失</translation>
    </message>
    <message>
        <source>lost in a failover</source>
        <translation>在故障转移中丢失</translation>
    </message>
    <message>
        <source>lost in a flush</source>
        <translation>因清空数据库而丢失</translation>
    </message>
    <message>
        <source>lost on the server</source>
        <translation>在服务器端丢失</translation>
    </message>
</context>
<context>
    <name>lockscope::HolderPicker</name>
    <message>
        <source>Select all holders</source>
        <translation>选择所有持有者</translation>
    </message>
    <message>
        <source>Holders</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>fingerprint %1</source>
        <translation>指纹 %1</translation>
    </message>
    <message>
        <source>%1 of %2 selected</source>
        <translation>已选择 %1 / %2</translation>
    </message>
</context>
<context>
    <name>lockscope::HolderText</name>
    <message>
        <source>exclusive</source>
        <translation>独占</translation>
    </message>
    <message>
        <source>shared by readers</source>
        <translation>读者共享</translation>
    </message>
    <message>
        <source>exclusive, for writing</source>
        <translation>独占，用于写</translation>
    </message>
    <message>
        <source>semaphore with permits</source>
        <translation>带许可的信号量</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>还有 %1 个</translation>
    </message>
</context>
<context>
    <name>lockscope::HoldingsPanel</name>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>%1, renewed</source>
        <translation>%1，自动续期</translation>
    </message>
    <message>
        <source>Release &amp;all</source>
        <translation>全部释放(&amp;A)</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Valid for</source>
        <translation>有效时间</translation>
    </message>
    <message>
        <source>Fence</source>
        <translation>防护编号</translation>
    </message>
    <message>
        <source>Locks held by you</source>
        <translation>您持有的锁</translation>
    </message>
    <message>
        <source>You hold no locks. Use Acquire to take one.</source>
        <translation>您未持有任何锁。点击“获取”即可加锁。</translation>
    </message>
    <message>
        <source>Clear inac&amp;tive</source>
        <translation>清除非活动项(&amp;T)</translation>
    </message>
</context>
<context>
    <name>lockscope::HoldsPanel</name>
    <message>
        <source>&amp;Anonymize</source>
        <translation>匿名化(&amp;A)</translation>
    </message>
    <message>
        <source>&amp;Save recording…</source>
        <translation>保存录制(&amp;S)…</translation>
    </message>
    <message>
        <source>Holder: a token, a host or #fingerprint</source>
        <translation>持有者：令牌、主机或 #指纹</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Layout</source>
        <translation>布局</translation>
    </message>
    <message>
        <source>Individual holds</source>
        <translation>单次持有</translation>
    </message>
    <message>
        <source>Totals by lock</source>
        <translation>按锁汇总</translation>
    </message>
    <message>
        <source>Totals by prefix</source>
        <translation>按前缀汇总</translation>
    </message>
    <message>
        <source>Totals by holder</source>
        <translation>按持有者汇总</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>重新加载(&amp;R)</translation>
    </message>
    <message>
        <source>Exports the history of these locks for the selected period, including all holders. Tokens are replaced with fingerprints.</source>
        <translation>导出这些锁在所选时段内的历史，包括所有持有者。令牌会替换为指纹。</translation>
    </message>
    <message>
        <source>Replaces keys, holders and servers with consistent pseudonyms</source>
        <translation>将键、持有者和服务器替换为化名（同一名称始终使用同一化名）</translation>
    </message>
    <message>
        <source>Tokens are recorded as fingerprints (prefixed with #). To find a holder, paste its full token above.</source>
        <translation>令牌以指纹形式记录（以 # 开头）。要查找持有者，请在上方粘贴其完整令牌。</translation>
    </message>
    <message>
        <source>Record token &amp;prefixes…</source>
        <translation>录制令牌前缀(&amp;P)…</translation>
    </message>
    <message>
        <source>Opens Preferences, where you can choose to record token prefixes. A recorded prefix lets you find the token in application logs</source>
        <translation>打开首选项以启用令牌前缀录制，之后即可根据前缀在应用日志中查找令牌</translation>
    </message>
    <message>
        <source>Holds</source>
        <translation>持有记录</translation>
    </message>
    <message>
        <source>Connect to a server or open a recording to see its history.</source>
        <translation>连接到服务器或打开录制文件即可查看历史。</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Nothing was recorded at that time. Lockscope records only while this window is open. For continuous recording, use lockscope-cli record.</source>
        <translation>当时没有录制任何内容。Lockscope 只在此窗口打开时录制。如需持续录制，请使用 lockscope-cli record。</translation>
    </message>
    <message>
        <source>No matching lock activity was recorded, but the recording is incomplete (see below).</source>
        <translation>没有匹配的持有记录，但录制不完整（见下文）。</translation>
    </message>
    <message>
        <source>No matching lock activity was recorded. Try a longer period or a different filter.</source>
        <translation>没有匹配的持有记录。请尝试更长的时间段或其他筛选条件。</translation>
    </message>
    <message>
        <source>The recording shows no held locks at that time.</source>
        <translation>录制内容显示当时没有锁被持有。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln rows</source>
        <translation>
            <numerusform>%Ln 行</numerusform>
        </translation>
    </message>
    <message>
        <source>Export part of the recording</source>
        <translation>导出部分录制内容</translation>
    </message>
    <message>
        <source>Lockscope recordings (*.lockrec)</source>
        <translation>Lockscope 录制 (*.lockrec)</translation>
    </message>
    <message>
        <source>Exported. You can open the file in Lockscope on any machine.</source>
        <translation>已导出。您可以在任何机器上用 Lockscope 打开该文件。</translation>
    </message>
</context>
<context>
    <name>lockscope::Impact</name>
    <message>
        <source>Alive?</source>
        <translation>存活？</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个等待</translation>
    </message>
    <message>
        <source>Fencing</source>
        <translation>防护</translation>
    </message>
    <message>
        <source>Add the missing TTL</source>
        <translation>添加缺失的 TTL</translation>
    </message>
    <message>
        <source>Hand back</source>
        <translation>归还</translation>
    </message>
    <message>
        <source>Close the holder&apos;s connection</source>
        <translation>关闭持有者的连接</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>Afterwards</source>
        <translation>之后</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>nothing to do</source>
        <translation>无需操作</translation>
    </message>
    <message>
        <source>already gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>未发送</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>%1 (to be released)</source>
        <translation>%1（将释放）</translation>
    </message>
    <message>
        <source>Together</source>
        <translation>同属一锁</translation>
    </message>
    <message>
        <source>Danger</source>
        <translation>危险</translation>
    </message>
    <message>
        <source>%1 %2 (%3), idle for %4</source>
        <translation>%1 %2（%3），已空闲 %4</translation>
    </message>
    <message numerus="yes">
        <source>None of the %1 open connections appears to belong to this holder. This does not prove that the holder is gone.</source>
        <translation>
            <numerusform>在 %1 个现有连接中，未发现属于此持有者的连接。但这并不能证明持有者已退出。</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown: the token does not identify a client.</source>
        <translation>未知：无法根据令牌确定客户端。</translation>
    </message>
    <message>
        <source>Unknown: this user lacks permission to list clients (+client|list).</source>
        <translation>未知：此用户没有列出客户端的权限（+client|list）。</translation>
    </message>
    <message>
        <source>Unknown: the client list was not read.</source>
        <translation>未知：未读取客户端列表。</translation>
    </message>
    <message>
        <source>Unknown: the lock library was not recognized, so waiters cannot be detected.</source>
        <translation>未知：未识别出锁组件，因此无法检测等待者。</translation>
    </message>
    <message>
        <source>Unknown: %1</source>
        <translation>未知：%1</translation>
    </message>
    <message>
        <source>No waiters detected.</source>
        <translation>未检测到等待者。</translation>
    </message>
    <message>
        <source>No protection: if the old holder is still running, two clients could write at once.</source>
        <translation>没有保护：如果原持有者仍在运行，两个客户端可能同时写入。</translation>
    </message>
    <message>
        <source>Shorten the TTL</source>
        <translation>缩短 TTL</translation>
    </message>
    <message>
        <source>Take over temporarily</source>
        <translation>暂时接管</translation>
    </message>
    <message>
        <source>%1. Safer alternative: %2</source>
        <translation>%1。更安全的替代方案：%2</translation>
    </message>
    <message>
        <source>a value that is not a token</source>
        <translation>非令牌值</translation>
    </message>
    <message>
        <source>%1 (unreachable)</source>
        <translation>%1（无法访问）</translation>
    </message>
    <message>
        <source>The old holder reacquired the lock after %1, so it is still running.</source>
        <translation>原持有者在 %1后重新获取了锁，说明其仍在运行。</translation>
    </message>
    <message>
        <source>No client acquired the lock within %1.</source>
        <translation>%1内没有客户端获取该锁。</translation>
    </message>
    <message>
        <source>The next holder is unknown because the lock could not be read.</source>
        <translation>无法读取锁，因此下一个持有者未知。</translation>
    </message>
    <message>
        <source>skipped: different holder</source>
        <translation>已跳过：持有者不同</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>%1 (new TTL: %2)</source>
        <translation>%1（新 TTL：%2）</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>These keys have the same token and expiry time, and are released with this lock: %1.</source>
        <translation>以下键的令牌和过期时间相同，将与此锁一起释放：%1。</translation>
    </message>
    <message>
        <source>These keys have the same token and expiry time, but are not selected: %1.</source>
        <translation>以下键的令牌和过期时间相同，但未被选中：%1。</translation>
    </message>
    <message>
        <source>The release was undone after %1.</source>
        <translation>该释放已在 %1后被撤销。</translation>
    </message>
    <message>
        <source>A client acquired the lock after %1. The token does not identify the client.</source>
        <translation>某个客户端在 %1后获取了该锁。无法从令牌判断是哪个客户端。</translation>
    </message>
    <message>
        <source>The fencing counter is at %1. Resources that check fencing tokens will reject requests from the old holder.</source>
        <translation>防护计数器当前为 %1。校验防护令牌的资源会拒绝原持有者的请求。</translation>
    </message>
    <message>
        <source>These related keys are in other cluster slots and cannot be updated atomically with the lock: %1. The keys will be left unchanged, and waiters will not be notified.</source>
        <translation>以下相关键位于集群的其他槽位，无法与锁一起原子更新：%1。这些键将保持不变，等待者也不会收到通知。</translation>
    </message>
    <message>
        <source>%1 (will be changed)</source>
        <translation>%1（将被更改）</translation>
    </message>
    <message>
        <source>Make sure that no other client has acquired the lock. Every holder of this lock writes the same token, so the token check cannot distinguish a dead holder from a new one.</source>
        <translation>请确认没有其他客户端获取了该锁。此锁的每个持有者都写入相同的令牌，因此令牌检查无法区分已终止的持有者和新的持有者。</translation>
    </message>
    <message>
        <source>The holder is probably still connected: %1.</source>
        <translation>持有者可能仍保持连接：%1。</translation>
    </message>
    <message>
        <source>This user lacks the required access rights: %1 (to grant them, run ACL SETUSER %2 %3)</source>
        <translation>此用户缺少所需的权限：%1（如需授予，请运行 ACL SETUSER %2 %3）</translation>
    </message>
    <message>
        <source>The lock was acquired by %2 after %1</source>
        <translation>该锁在 %1后被 %2 获取</translation>
    </message>
    <message>
        <source>An operator has taken this lock over. Ask that operator before you change it.</source>
        <translation>一位运维人员已接管此锁。更改前请先询问该运维人员。</translation>
    </message>
    <message>
        <source>The holder&apos;s thread also holds these locks, which are not selected: %1. If they are parts of the same multi-lock, select them too, or the waiters stay blocked.</source>
        <translation>持有者的线程还持有以下未被选中的锁：%1。如果它们属于同一个联锁，请一并选中，否则等待者会一直阻塞。</translation>
    </message>
</context>
<context>
    <name>lockscope::ImportDialog</name>
    <message>
        <source>Import connections</source>
        <translation>导入连接</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>&amp;Import</source>
        <translation>导入(&amp;I)</translation>
    </message>
    <message>
        <source>The file cannot be read.</source>
        <translation>无法读取该文件。</translation>
    </message>
    <message>
        <source>Nothing to import.</source>
        <translation>没有可导入的内容。</translation>
    </message>
    <message>
        <source>not usable</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>已存在</translation>
    </message>
    <message>
        <source>new</source>
        <translation>新</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Import %Ln connections</source>
        <translation>
            <numerusform>导入 %Ln 个连接(&amp;I)</numerusform>
        </translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>The file contains passwords in plain text. Delete it when you are done.</source>
        <translation>该文件包含明文密码。完成后请将其删除。</translation>
    </message>
    <message>
        <source>Store imported &amp;passwords in the system keychain (otherwise they are discarded)</source>
        <translation>将导入的密码保存到系统密钥环（否则将丢弃）(&amp;P)</translation>
    </message>
    <message numerus="yes">
        <source>This file was exported from %1 and contains %Ln connections.</source>
        <translation>
            <numerusform>此文件导出自 %1，包含 %Ln 个连接。</numerusform>
        </translation>
    </message>
    <message>
        <source>The passwords were discarded. Lockscope will ask for them when you connect.</source>
        <translation>密码已丢弃。连接时 Lockscope 会提示输入。</translation>
    </message>
    <message>
        <source>The passwords were discarded (%1). Lockscope will ask for them when you connect.</source>
        <translation>密码已丢弃（%1）。连接时 Lockscope 会提示输入。</translation>
    </message>
    <message>
        <source>Exported connections</source>
        <translation>导出的连接</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>正在读取文件…</translation>
    </message>
</context>
<context>
    <name>lockscope::IncidentNote</name>
    <message>
        <source>token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>%1, token %2</source>
        <translation>%1，令牌 %2</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 个</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <translation>%1，持续 %2</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Reason: %1.</source>
        <translation>原因：%1。</translation>
    </message>
    <message>
        <source>Ticket: %1.</source>
        <translation>工单：%1。</translation>
    </message>
    <message>
        <source>Lock %1</source>
        <translation>锁 %1</translation>
    </message>
    <message>
        <source>Seen:</source>
        <translation>查看时间：</translation>
    </message>
    <message>
        <source>Server:</source>
        <translation>服务器：</translation>
    </message>
    <message>
        <source>%1, database %2</source>
        <translation>%1，数据库 %2</translation>
    </message>
    <message>
        <source>Held by:</source>
        <translation>持有者：</translation>
    </message>
    <message>
        <source>Since:</source>
        <translation>始于：</translation>
    </message>
    <message>
        <source>Ends by itself:</source>
        <translation>自动过期：</translation>
    </message>
    <message>
        <source>Master:</source>
        <translation>主节点：</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Open it:</source>
        <translation>打开它：</translation>
    </message>
    <message>
        <source>What was done</source>
        <translation>已执行的操作</translation>
    </message>
    <message>
        <source>Who had it</source>
        <translation>历任持有者</translation>
    </message>
    <message>
        <source>No answer:</source>
        <translation>无响应：</translation>
    </message>
    <message>
        <source>no current holder</source>
        <translation>当前没有持有者</translation>
    </message>
    <message>
        <source>No client acquired the lock within %1.</source>
        <translation>%1内没有客户端获取该锁。</translation>
    </message>
    <message>
        <source>the server did not reply at %1; this note shows the last known state</source>
        <translation>服务器在 %1 未响应；此记录显示的是最后已知的状态</translation>
    </message>
    <message>
        <source>no reply</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>This machine&apos;s audit log has no entries for this lock.</source>
        <translation>本机的审计日志中没有此锁的条目。</translation>
    </message>
    <message>
        <source>%1 or later (held for at most %2)</source>
        <translation>%1 或之后（最多持有 %2）</translation>
    </message>
    <message>
        <source>%1 or earlier (held for at least %2)</source>
        <translation>%1 或更早（至少持有 %2）</translation>
    </message>
    <message>
        <source>Another holder (token %2) acquired the lock %1 later.</source>
        <translation>%1后，另一个持有者（令牌 %2）获取了该锁。</translation>
    </message>
    <message>
        <source>in %1, unless it is renewed</source>
        <translation>%1后（除非续期）</translation>
    </message>
    <message>
        <source>the holder information could not be read</source>
        <translation>无法读取持有者信息</translation>
    </message>
    <message>
        <source>never (the lock has no TTL)</source>
        <translation>永不过期（该锁没有 TTL）</translation>
    </message>
    <message>
        <source>Connection:</source>
        <translation>连接：</translation>
    </message>
    <message>
        <source>Environment:</source>
        <translation>环境：</translation>
    </message>
    <message>
        <source>From %1, for %2, the holder was: %3 (%4)</source>
        <translation>从 %1 起持有 %2，持有者：%3（%4）</translation>
    </message>
    <message>
        <source>At %1, user %2 performed this action: %3 (%4).</source>
        <translation>%1，用户 %2 执行了以下操作：%3（%4）。</translation>
    </message>
    <message>
        <source>The holder&apos;s token at the time was %1.</source>
        <translation>当时持有者的令牌为 %1。</translation>
    </message>
    <message>
        <source>Not listed: entries for the same key on another server, in another database, or before a restart of this server (%1).</source>
        <translation>未列出：同名键在其他服务器、其他数据库或本服务器重启之前的条目（%1 条）。</translation>
    </message>
</context>
<context>
    <name>lockscope::IncidentStory</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>The problem began at this time or earlier.</source>
        <translation>问题始于此时或更早。</translation>
    </message>
    <message>
        <source>%1 of %2 by %3@%4 (%5). Reason: %6</source>
        <translation>%3@%4 对 %2 执行了%1（%5）。原因：%6</translation>
    </message>
    <message>
        <source>The incident ended.</source>
        <translation>事故结束。</translation>
    </message>
    <message>
        <source>The problem was last recorded.</source>
        <translation>最后一次记录到该问题。</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>probably %1</source>
        <translation>可能是 %1</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Clients probably waited, but their number is unknown.</source>
        <translation>可能有客户端在等待，但数量未知。</translation>
    </message>
    <message>
        <source>%1 at a time, on these connections: %2</source>
        <translation>同时有 %1 个，使用以下连接：%2</translation>
    </message>
    <message>
        <source>unknown client</source>
        <translation>未知客户端</translation>
    </message>
    <message>
        <source>unknown client #%1</source>
        <translation>未知客户端 #%1</translation>
    </message>
    <message>
        <source>%1 was still alive and kept %2.</source>
        <translation>%1 仍存活，并继续持有 %2。</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>当前</translation>
    </message>
    <message>
        <source>May be normal</source>
        <translation>可能正常</translation>
    </message>
    <message>
        <source>To decide</source>
        <translation>如何判定</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结论</translation>
    </message>
    <message>
        <source>%1 acquired %2.</source>
        <translation>%1 获取了 %2。</translation>
    </message>
    <message>
        <source>The alert rule “%1” started to match.</source>
        <translation>告警规则“%1”开始匹配。</translation>
    </message>
    <message>
        <source>The alert for rule “%1” was resolved.</source>
        <translation>规则“%1”的告警已解除。</translation>
    </message>
    <message>
        <source>An alert fired. Its latest rule is “%1”.</source>
        <translation>告警已触发，其最新规则为“%1”。</translation>
    </message>
</context>
<context>
    <name>lockscope::Incidents</name>
    <message>
        <source>%1 in database %2</source>
        <translation>数据库 %2 中的 %1</translation>
    </message>
    <message>
        <source>since %1; no end was recorded, last seen at %2</source>
        <translation>自 %1 起；未记录到结束，最后一次出现于 %2</translation>
    </message>
    <message>
        <source>ending unknown</source>
        <translation>结束方式未知</translation>
    </message>
    <message>
        <source>force-released by %1</source>
        <translation>由 %1 强制释放</translation>
    </message>
    <message>
        <source>clients waited, but their number is unknown</source>
        <translation>有客户端等待，但数量未知</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>时段</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>announced</source>
        <translation>已通告</translation>
    </message>
    <message>
        <source>taken over</source>
        <translation>已接管</translation>
    </message>
    <message>
        <source>taken over by %1</source>
        <translation>由 %1 接管</translation>
    </message>
    <message>
        <source>announced, but not observed</source>
        <translation>已通告，但未观察到</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Overlap</source>
        <translation>重叠</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>告警</translation>
    </message>
</context>
<context>
    <name>lockscope::IncidentsPage</name>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>开始时间</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>持续时间</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Selected incident</source>
        <translation>所选事故</translation>
    </message>
    <message>
        <source>Go to that time</source>
        <translation>转到当时</translation>
    </message>
    <message>
        <source>Show the locks as they were when the problem was last seen</source>
        <translation>显示最后一次观测到该问题时的锁</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>导出…</translation>
    </message>
    <message>
        <source>No incidents were recorded in the selected period.</source>
        <translation>所选时间段内没有事故记录。</translation>
    </message>
    <message>
        <source>No incidents have been recorded.</source>
        <translation>尚无事故记录。</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>unverified</source>
        <translation>未验证</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>进行中</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>Recording is off, so new incidents stay here for only 15 minutes.</source>
        <translation>录制已关闭，因此新事件只在此保留 15 分钟。</translation>
    </message>
</context>
<context>
    <name>lockscope::JumpDialog</name>
    <message>
        <source>Go to</source>
        <translation>转到</translation>
    </message>
    <message>
        <source>Open this link</source>
        <translation>打开此链接</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Type a command, connection or view, or paste a link</source>
        <translation>输入命令、连接或视图，或粘贴链接</translation>
    </message>
    <message>
        <source>search the locks of %1</source>
        <translation>搜索 %1 的锁</translation>
    </message>
</context>
<context>
    <name>lockscope::KeyField</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>for example lock:maintenance</source>
        <translation>例如 lock:maintenance</translation>
    </message>
    <message>
        <source>How the key was interpreted</source>
        <translation>键的解析方式</translation>
    </message>
    <message>
        <source>No matching key exists. The text is used exactly as typed.</source>
        <translation>没有匹配的键。将原样使用输入的文本。</translation>
    </message>
    <message>
        <source>Interpreted as %1</source>
        <translation>解析为 %1</translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks match this truncated name. Type the full key.</source>
        <translation>
            <numerusform>有 %Ln 个锁与此截断的名称匹配。请输入完整的键。</numerusform>
        </translation>
    </message>
    <message>
        <source>The key could not be looked up. Its name will be used exactly as typed.</source>
        <translation>无法查找该键。将原样使用输入的键名。</translation>
    </message>
    <message>
        <source>No lock matches this truncated name. The name will be used exactly as typed.</source>
        <translation>没有锁与此截断的名称匹配。将原样使用输入的名称。</translation>
    </message>
    <message numerus="yes">
        <source>An existing key has this display name (%Ln bytes).</source>
        <translation>
            <numerusform>某个现有的键使用此显示名称（%Ln 字节）。</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::KubeFields</name>
    <message>
        <source>Context:</source>
        <translation>上下文：</translation>
    </message>
    <message>
        <source>Namespace:</source>
        <translation>命名空间：</translation>
    </message>
    <message>
        <source>Target:</source>
        <translation>目标：</translation>
    </message>
    <message>
        <source>Secret:</source>
        <translation>Secret：</translation>
    </message>
    <message>
        <source>default: current</source>
        <translation>默认：当前上下文</translation>
    </message>
    <message>
        <source>svc/NAME or a pod</source>
        <translation>svc/NAME 或 Pod</translation>
    </message>
    <message>
        <source>Password Secret: NAME[:KEY]</source>
        <translation>存放密码的 Secret：NAME[:KEY]</translation>
    </message>
</context>
<context>
    <name>lockscope::LabFigures</name>
    <message>
        <source>Sections</source>
        <translation>临界区</translation>
    </message>
    <message>
        <source>Sections/s</source>
        <translation>临界区/秒</translation>
    </message>
    <message>
        <source>Acquire p50 / p99</source>
        <translation>获取耗时 p50 / p99</translation>
    </message>
    <message>
        <source>Wait p50 / p99</source>
        <translation>等待 p50 / p99</translation>
    </message>
    <message>
        <source>Attempts/section</source>
        <translation>尝试/临界区</translation>
    </message>
    <message>
        <source>Leases lost</source>
        <translation>丢失的租约</translation>
    </message>
    <message>
        <source>Fairness</source>
        <translation>公平性</translation>
    </message>
    <message>
        <source>Orphans</source>
        <translation>孤儿锁</translation>
    </message>
    <message>
        <source>Errors / unknown</source>
        <translation>错误 / 未知</translation>
    </message>
    <message>
        <source>Critical sections entered</source>
        <translation>进入的临界区</translation>
    </message>
    <message>
        <source>Run metrics</source>
        <translation>运行指标</translation>
    </message>
    <message>
        <source>Total time spent waiting for a lock</source>
        <translation>等待锁的总耗时</translation>
    </message>
    <message>
        <source>Median and p99 latency of successful acquisition attempts</source>
        <translation>成功加锁的延迟中位数和 p99</translation>
    </message>
    <message>
        <source>Acquisition attempts per critical section; the minimum is 1</source>
        <translation>每个临界区的获取尝试次数；最小值为 1</translation>
    </message>
    <message>
        <source>Locks that were lost before their holder released them</source>
        <translation>持有者释放之前就已丢失的锁</translation>
    </message>
    <message>
        <source>Locks left behind by clients that crashed or never received a reply</source>
        <translation>客户端崩溃或未收到响应而遗留的锁</translation>
    </message>
    <message>
        <source>Jain&apos;s fairness index, based on the number of critical sections per client; 1 means that all clients had an equal share</source>
        <translation>Jain 公平性指数（按各客户端的临界区数量计算）；1 表示所有客户端的份额相同</translation>
    </message>
    <message>
        <source>During a run, this value covers the last second. Afterward, it covers the whole run</source>
        <translation>运行期间显示最近一秒的值；结束后显示整次运行的值</translation>
    </message>
    <message>
        <source>Number of failed commands / number of writes whose outcome is unknown because the reply was lost</source>
        <translation>失败的命令数 / 因响应丢失而结果未知的写入数</translation>
    </message>
</context>
<context>
    <name>lockscope::LabSetup</name>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Readers</source>
        <translation>读者</translation>
    </message>
    <message>
        <source>Permits</source>
        <translation>许可数</translation>
    </message>
    <message>
        <source>Strategy</source>
        <translation>策略</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Sandbox: a private server</source>
        <translation>沙箱：专用服务器</translation>
    </message>
    <message numerus="yes">
        <source>Sandbox: %Ln masters</source>
        <translation>
            <numerusform>沙箱：%Ln 个主节点</numerusform>
        </translation>
    </message>
    <message>
        <source>The current connection</source>
        <translation>当前连接</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>sections</source>
        <translation>个临界区</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>速率</translation>
    </message>
    <message>
        <source> sections/s</source>
        <translation> 个临界区/秒</translation>
    </message>
    <message>
        <source>closed loop</source>
        <translation>闭环</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>Clients:</source>
        <translation>客户端：</translation>
    </message>
    <message>
        <source>Keys:</source>
        <translation>键：</translation>
    </message>
    <message>
        <source>TTL:</source>
        <translation>TTL：</translation>
    </message>
    <message>
        <source>Hold:</source>
        <translation>持有：</translation>
    </message>
    <message>
        <source>Wait up to:</source>
        <translation>最长等待：</translation>
    </message>
    <message>
        <source>Rate:</source>
        <translation>速率：</translation>
    </message>
    <message>
        <source>Connections:</source>
        <translation>连接：</translation>
    </message>
    <message>
        <source>Readers:</source>
        <translation>读者：</translation>
    </message>
    <message>
        <source>Permits:</source>
        <translation>许可数：</translation>
    </message>
    <message>
        <source>Seed:</source>
        <translation>种子：</translation>
    </message>
    <message>
        <source>Guarantees: %1.</source>
        <translation>保证：%1。</translation>
    </message>
    <message>
        <source>Does not: %1.</source>
        <translation>不能：%1。</translation>
    </message>
    <message>
        <source>The current connection (none)</source>
        <translation>当前连接（无）</translation>
    </message>
    <message>
        <source>The current connection: %1</source>
        <translation>当前连接：%1</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> 毫秒</translation>
    </message>
    <message>
        <source>to</source>
        <translation>至</translation>
    </message>
    <message>
        <source>Load exam&amp;ple</source>
        <translation>加载示例(&amp;P)</translation>
    </message>
    <message>
        <source>Minimum hold time</source>
        <translation>最短持有时长</translation>
    </message>
    <message>
        <source>Maximum hold time</source>
        <translation>最长持有时长</translation>
    </message>
    <message>
        <source>Stop after</source>
        <translation>停止条件</translation>
    </message>
    <message>
        <source>Maximum wait for a lock</source>
        <translation>等待锁的最长时间</translation>
    </message>
    <message>
        <source>Minimum retry delay</source>
        <translation>最短重试间隔</translation>
    </message>
    <message>
        <source>Maximum retry delay</source>
        <translation>最长重试间隔</translation>
    </message>
    <message>
        <source>Rene&amp;w leases after one third of the TTL</source>
        <translation>TTL 经过三分之一时续期(&amp;W)</translation>
    </message>
    <message>
        <source>Allow manual &amp;network faults</source>
        <translation>允许手动注入网络故障(&amp;N)</translation>
    </message>
    <message>
        <source>Load an example scenario that demonstrates this strategy</source>
        <translation>加载用于演示此策略的示例场景</translation>
    </message>
    <message>
        <source>Stop after:</source>
        <translation>停止条件：</translation>
    </message>
    <message>
        <source>random</source>
        <translation>随机</translation>
    </message>
    <message>
        <source>The same seed produces the same schedule</source>
        <translation>相同的种子会生成相同的调度序列</translation>
    </message>
    <message>
        <source>Retry after:</source>
        <translation>重试间隔：</translation>
    </message>
    <message>
        <source>deliberately unsafe</source>
        <translation>故意不安全</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Stop at the f&amp;irst violation</source>
        <translation>首次违规时停止(&amp;I)</translation>
    </message>
    <message>
        <source>Adapter command</source>
        <translation>适配器命令</translation>
    </message>
    <message>
        <source>The test writes only keys that begin with “lockscope-lab:” and removes them afterward. Faults that disrupt the server require a sandbox.</source>
        <translation>测试只写入以“lockscope-lab:”开头的键，结束后将其删除。会干扰服务器的故障需要使用沙箱。</translation>
    </message>
    <message>
        <source>the main window is not connected to a server; connect first, or select a sandbox</source>
        <translation>主窗口未连接到服务器；请先连接，或选择沙箱</translation>
    </message>
    <message>
        <source>the current connection is a demo sandbox, which the stress lab cannot use; select one of the Sandbox options instead</source>
        <translation>当前连接是演示沙箱，压力实验室无法使用；请改选一个“沙箱”选项</translation>
    </message>
    <message>
        <source>Routes the clients through a proxy so that you can inject delays, disconnections and failovers during the run. In a sandbox, this option also adds a replica. Enabling this option slows the run.</source>
        <translation>让客户端通过代理连接，以便在运行期间注入延迟、断连和故障转移。在沙箱中，此选项还会添加一个副本。启用后运行速度会变慢。</translation>
    </message>
    <message>
        <source>enter a positive integer as the seed, or leave the field empty for a random seed</source>
        <translation>请输入正整数作为种子，或留空以使用随机种子</translation>
    </message>
    <message>
        <source>Run length unit (seconds or sections)</source>
        <translation>运行长度的单位（秒或临界区数）</translation>
    </message>
    <message>
        <source>The number of critical sections scheduled to start per second, regardless of latency. In closed-loop mode, each client runs its critical sections back to back.</source>
        <translation>每秒计划开始的临界区数量，与延迟无关。在闭环模式下，每个客户端在上一个临界区结束后立即开始新的临界区。</translation>
    </message>
    <message>
        <source>The command that starts your adapter. The command is not run through a shell. Use double quotes around arguments that contain spaces. For examples, see %1.</source>
        <translation>用于启动适配器的命令。该命令不通过 shell 执行。含空格的参数请加双引号。示例见 %1。</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>Run the chec&amp;ks before the load</source>
        <translation>在负载之前运行检查(&amp;K)</translation>
    </message>
    <message>
        <source>Retries, rate and faults</source>
        <translation>重试、速率和故障</translation>
    </message>
    <message>
        <source>How long the server or the adapter may take to reply</source>
        <translation>服务器或适配器最多可用多长时间响应</translation>
    </message>
    <message>
        <source>Retries and rate</source>
        <translation>重试和速率</translation>
    </message>
    <message>
        <source>Timeout:</source>
        <translation>超时：</translation>
    </message>
    <message>
        <source>the fault %1 disrupts the server; select a sandbox as the server</source>
        <translation>故障 %1 会干扰服务器；请选择沙箱作为服务器</translation>
    </message>
</context>
<context>
    <name>lockscope::Labels</name>
    <message>
        <source>Clear the text</source>
        <translation>清除文本</translation>
    </message>
</context>
<context>
    <name>lockscope::LanesView</name>
    <message>
        <source>waited</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>held the lock</source>
        <translation>持有锁</translation>
    </message>
    <message>
        <source>was dead</source>
        <translation>已死亡</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>Client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>holding</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>死亡</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违规</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 clients</source>
        <translation>
            <numerusform>%2 个客户端中的 %1 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Client lanes</source>
        <translation>客户端泳道</translation>
    </message>
    <message>
        <source>was paused</source>
        <translation>曾暂停</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>lease expiry</source>
        <translation>租约过期</translation>
    </message>
    <message>
        <source>During a run, each client has a lane that shows when the client is waiting for a lock or holding one.</source>
        <translation>运行期间，每个客户端都有一条泳道，显示该客户端何时在等待锁或持有锁。</translation>
    </message>
    <message>
        <source>%1 at %2, involving clients %3 and %4</source>
        <translation>%1（%2），涉及客户端 %3 和 %4</translation>
    </message>
    <message>
        <source>Client %1 at time %2</source>
        <translation>客户端 %1，时间 %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln clients, time range %1 to %2</source>
        <translation>
            <numerusform>%Ln 个客户端，时间范围 %1 至 %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (duration: %2, start: %3)</source>
        <translation>%1（持续时间：%2，开始时间：%3）</translation>
    </message>
</context>
<context>
    <name>lockscope::LeaseBar</name>
    <message>
        <source>Remaining TTL</source>
        <translation>剩余 TTL</translation>
    </message>
</context>
<context>
    <name>lockscope::LinkMessage</name>
    <message>
        <source>The server is unreachable. Retrying…</source>
        <translation>无法访问服务器。正在重试…</translation>
    </message>
    <message>
        <source>Connection lost. Reconnecting…</source>
        <translation>连接已断开，正在重新连接…</translation>
    </message>
    <message>
        <source>Connection lost at %1. The table shows the last known state. Reconnecting…</source>
        <translation>连接于 %1 断开。表格显示的是最后已知的状态。正在重新连接…</translation>
    </message>
    <message>
        <source>%1 of %2 masters are up. Cannot reach %3. Reconnecting…</source>
        <translation>%2 个主节点中有 %1 个在线。无法访问 %3。正在重新连接…</translation>
    </message>
    <message>
        <source>Only %1 of %2 masters are up, but the quorum is %3. Cannot reach %4. Reconnecting…</source>
        <translation>%2 个主节点中只有 %1 个在线，未达到法定多数（%3 个）。无法访问 %4。正在重新连接…</translation>
    </message>
    <message>
        <source>Changes made since %1 may be missing. Rescanning…</source>
        <translation>%1 之后的变更可能有遗漏。正在重新扫描…</translation>
    </message>
</context>
<context>
    <name>lockscope::Listening</name>
    <message>
        <source>Polling every %1</source>
        <translation>每 %1 轮询一次</translation>
    </message>
    <message>
        <source>Polling</source>
        <translation>轮询</translation>
    </message>
    <message>
        <source>Notifications on</source>
        <translation>通知已打开</translation>
    </message>
    <message>
        <source>Client tracking</source>
        <translation>客户端跟踪</translation>
    </message>
    <message>
        <source>Locks held for less than %1 may be missed.</source>
        <translation>持有时间不足 %1的锁可能被漏掉。</translation>
    </message>
    <message>
        <source>Locks held for less than the scan interval may be missed.</source>
        <translation>持有时间短于扫描间隔的锁可能被漏掉。</translation>
    </message>
    <message>
        <source>Keyspace notifications are off, or do not include the required event classes.</source>
        <translation>键空间通知已关闭，或未包含所需的事件类别。</translation>
    </message>
    <message>
        <source>Selected manually.</source>
        <translation>手动选择。</translation>
    </message>
    <message>
        <source>Client tracking is not supported by the server, or not permitted for this user.</source>
        <translation>服务器不支持客户端跟踪，或此用户无权使用该功能。</translation>
    </message>
    <message>
        <source>releases and expirations are inferred</source>
        <translation>释放和过期事件由推断得出</translation>
    </message>
    <message>
        <source>FLUSHDB and FLUSHALL send no notifications, so a flush is not detected until the next scan.</source>
        <translation>FLUSHDB 和 FLUSHALL 不发送通知，因此要到下一次扫描才能发现数据库已被清空。</translation>
    </message>
    <message>
        <source>SWAPDB sends no notifications, so a swap is not detected until the next scan.</source>
        <translation>SWAPDB 不发送通知，因此要到下一次扫描才能发现数据库已被交换。</translation>
    </message>
    <message>
        <source>A lock that is acquired and released between two reads may be missed.</source>
        <translation>在两次读取之间获取并释放的锁可能被漏掉。</translation>
    </message>
    <message>
        <source>briefly held locks may be missed</source>
        <translation>可能漏掉短暂持有的锁</translation>
    </message>
    <message>
        <source>Either this user is not receiving keyspace notifications, or Lockscope cannot read the server&apos;s notification setting.</source>
        <translation>此用户收不到键空间通知，或 Lockscope 无法读取服务器的通知设置。</translation>
    </message>
    <message>
        <source>The server does not report why a lock disappeared. Lockscope uses the expiry time to infer whether the lock expired, was released or was evicted.</source>
        <translation>服务器不报告锁消失的原因。Lockscope 根据锁的过期时间推断该锁是已过期、被释放还是被淘汰。</translation>
    </message>
    <message>
        <source>Keys are changing too fast for Lockscope to read them all within its rate limit. Short-lived locks may be missed if their names do not look like lock names. To include these locks, use --match or declare their family.</source>
        <translation>键的变更速度超过了 Lockscope 的读取速率上限。短时锁的键名若不具备锁的特征，就可能被漏掉。请用 --match 选择这些锁，或声明其锁组件。</translation>
    </message>
</context>
<context>
    <name>lockscope::LockActionBar</name>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>Show in the lock table</source>
        <translation>在锁列表中显示</translation>
    </message>
    <message>
        <source>Release…</source>
        <translation>释放…</translation>
    </message>
    <message>
        <source>Review and force-release (Del)</source>
        <translation>检查并强制释放（Del）</translation>
    </message>
    <message>
        <source>Copy as</source>
        <translation>复制为</translation>
    </message>
    <message>
        <source>Release %1…</source>
        <translation>释放 %1 个…</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Show what happened, with the holders and waiters (F6)</source>
        <translation>显示经过，以及持有者和等待者 (F6)</translation>
    </message>
</context>
<context>
    <name>lockscope::LockAge</name>
    <message>
        <source>a key that is written during a background save keeps its old idle time</source>
        <translation>在后台保存期间写入的键会保留旧的空闲时间</translation>
    </message>
    <message>
        <source>the idle time could not be verified on this server</source>
        <translation>无法在此服务器上验证空闲时间</translation>
    </message>
    <message>
        <source>the lock may have been acquired again with the same token</source>
        <translation>该锁可能已用同一令牌重新获取</translation>
    </message>
    <message>
        <source>the idle time may be inaccurate because the server previously used an LFU eviction policy</source>
        <translation>服务器此前使用过 LFU 淘汰策略，因此空闲时间可能不准确</translation>
    </message>
    <message>
        <source>before Redis 7.2, keys created by scripts may report an outdated idle time</source>
        <translation>在 Redis 7.2 之前，脚本新建的键可能报告过时的空闲时间</translation>
    </message>
    <message>
        <source>(estimated)</source>
        <translation>（估计值）</translation>
    </message>
</context>
<context>
    <name>lockscope::LockColumns</name>
    <message>
        <source>%1 left</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>held</source>
        <translation>持有中</translation>
    </message>
    <message>
        <source>holder %1</source>
        <translation>持有者 %1</translation>
    </message>
    <message>
        <source>holder not readable</source>
        <translation>持有者不可读</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Held for</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>Renewals</source>
        <translation>续期次数</translation>
    </message>
    <message>
        <source>DB</source>
        <translation>库</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>已淘汰</translation>
    </message>
    <message>
        <source>forced</source>
        <translation>已强制释放</translation>
    </message>
    <message>
        <source>Rhythm</source>
        <translation>续期节奏</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Suspicion</source>
        <translation>疑点</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>每 %1</translation>
    </message>
    <message>
        <source>%1, %2 missed</source>
        <translation>%1，错过 %2 次</translation>
    </message>
    <message>
        <source>split</source>
        <translation>分裂</translation>
    </message>
    <message>
        <source>no quorum</source>
        <translation>未达到多数</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>token %1</source>
        <translation>令牌 %1</translation>
    </message>
    <message>
        <source>you, in this window</source>
        <translation>您（本窗口）</translation>
    </message>
    <message>
        <source>short-lived</source>
        <translation>短暂</translation>
    </message>
    <message>
        <source>possible lock</source>
        <translation>疑似锁</translation>
    </message>
    <message>
        <source>unconfirmed</source>
        <translation>未确认</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>The value that identifies the lock&apos;s holder.</source>
        <translation>用于标识锁持有者的值。</translation>
    </message>
    <message>
        <source>The Redis database number.</source>
        <translation>Redis 数据库的编号。</translation>
    </message>
    <message>
        <source>The server that stores the lock.</source>
        <translation>存储该锁的服务器。</translation>
    </message>
    <message>
        <source>will never expire</source>
        <translation>永不过期</translation>
    </message>
    <message>
        <source>may have expired</source>
        <translation>可能已经过期</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>%1 held, %2 per second</source>
        <translation>当前持有 %1 个，每秒 %2 个</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>已结束</translation>
    </message>
    <message>
        <source>The number of waiters, if the library makes this information available.</source>
        <translation>等待者数量（如果锁组件提供此信息）。</translation>
    </message>
    <message>
        <source>Locks that match %1 are held for only a few seconds (%2). Press Enter or double-click to show the individual locks.</source>
        <translation>匹配 %1 的锁仅被持有几秒钟（%2）。按 Enter 或双击可显示各个锁。</translation>
    </message>
    <message>
        <source>lock %1, %2, %3, %4, held for %5</source>
        <translation>锁 %1，%2，%3，%4，已持有 %5</translation>
    </message>
    <message>
        <source>The lock&apos;s state. This column sorts by severity, then by age.</source>
        <translation>锁的状态。此列先按严重程度排序，再按持有时长排序。</translation>
    </message>
    <message>
        <source>The lock library that Lockscope detected.</source>
        <translation>Lockscope 识别出的锁组件。</translation>
    </message>
    <message>
        <source>The number of renewals observed for the current holder.</source>
        <translation>已观察到的续期次数（仅限当前持有者）。</translation>
    </message>
    <message>
        <source>The renewal interval and the number of missed renewals. Sorting by this column lists overdue locks first.</source>
        <translation>续期间隔和错过的续期次数。按此列排序时，续期逾期的锁排在最前。</translation>
    </message>
    <message>
        <source>The lock&apos;s key in Redis. This column sorts in byte order.</source>
        <translation>锁在 Redis 中的键。此列按字节顺序排序。</translation>
    </message>
    <message>
        <source>The remaining TTL. This column sorts by expiry time, and locks without a TTL come last.</source>
        <translation>剩余 TTL。此列按过期时间排序，没有 TTL 的锁排在最后。</translation>
    </message>
    <message>
        <source>A score from 0 to 100 that shows how likely the lock is to be stuck. This column sorts by score.</source>
        <translation>表示锁卡住可能性的分数（0 到 100）。此列按分数排序。</translation>
    </message>
    <message>
        <source>lock %1 (%2 %3 ago), last held by %4</source>
        <translation>锁 %1（%3前%2），最后的持有者 %4</translation>
    </message>
    <message>
        <source>Time since the lock was acquired. The ≥ sign means that the lock was already held when Lockscope started watching. The ≤ sign marks an upper bound, and ~ marks an estimate.</source>
        <translation>获取锁后经过的时间。≥ 表示 Lockscope 开始监视时该锁已被持有。≤ 表示上限，~ 表示估计值。</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>The host, process or name found in the token or by a trace.</source>
        <translation>从令牌或追踪中得到的主机、进程或名称。</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
</context>
<context>
    <name>lockscope::LockDetailsPanel</name>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Holder token</source>
        <translation>持有者令牌</translation>
    </message>
    <message>
        <source>Copy as</source>
        <translation>复制为</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Details of the selected lock</source>
        <translation>所选锁的详细信息</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>fingerprint %1</source>
        <translation>指纹 %1</translation>
    </message>
    <message>
        <source>The lock is gone. Last event: %1 at %2.</source>
        <translation>锁已消失。最后的事件：%1，时间 %2。</translation>
    </message>
    <message>
        <source>The lock is gone.</source>
        <translation>锁已消失。</translation>
    </message>
    <message>
        <source>All holders</source>
        <translation>所有持有者</translation>
    </message>
    <message>
        <source>State explanation</source>
        <translation>状态说明</translation>
    </message>
    <message>
        <source>Select a lock to see its holder, age and recent events.</source>
        <translation>选择一个锁以查看其持有者、持有时长和最近的事件。</translation>
    </message>
    <message>
        <source>More details</source>
        <translation>更多详情</translation>
    </message>
    <message>
        <source>Renewal interval</source>
        <translation>续期间隔</translation>
    </message>
    <message>
        <source>Renewal summary</source>
        <translation>续期摘要</translation>
    </message>
    <message>
        <source>This is a fingerprint. Recordings do not store full tokens.</source>
        <translation>此处显示的是指纹。录制文件不保存完整的令牌。</translation>
    </message>
    <message>
        <source>Change detection: %1.</source>
        <translation>变更检测：%1。</translation>
    </message>
    <message>
        <source>The lock was force-released by %1 at %2.</source>
        <translation>此锁于 %2 被 %1 强制释放。</translation>
    </message>
    <message>
        <source>This semaphore stores the number of holders, but not their identities.</source>
        <translation>此信号量只保存持有者的数量，不保存其身份。</translation>
    </message>
    <message>
        <source>Recent events for this lock</source>
        <translation>此锁的最近事件</translation>
    </message>
    <message>
        <source>The value is too long to be a token and was not read.</source>
        <translation>值太长，不可能是令牌，因此没有读取。</translation>
    </message>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>Evidence that the lock may be stuck</source>
        <translation>锁可能卡住的依据</translation>
    </message>
    <message>
        <source>The holder renews the lock about every %1.</source>
        <translation>持有者大约每 %1续期一次。</translation>
    </message>
    <message>
        <source>No events since Lockscope started watching.</source>
        <translation>自 Lockscope 开始监视以来没有发生事件。</translation>
    </message>
    <message>
        <source>The token does not identify the holder.</source>
        <translation>无法根据令牌确定持有者。</translation>
    </message>
    <message>
        <source>This client no longer holds the lock, which was acquired again at %1. Select the new row to see the current holder.</source>
        <translation>此客户端已不再持有该锁。该锁于 %1 被再次获取。选择新的一行可查看当前持有者。</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Details of the selected problem</source>
        <translation>所选问题的详细信息</translation>
    </message>
    <message>
        <source>Database %1</source>
        <translation>数据库 %1</translation>
    </message>
    <message>
        <source>Token details</source>
        <translation>令牌详情</translation>
    </message>
</context>
<context>
    <name>lockscope::LockFacts</name>
    <message>
        <source>%1 (%2 ago)</source>
        <translation>%1（%2前）</translation>
    </message>
    <message>
        <source>Lease:</source>
        <translation>租约：</translation>
    </message>
    <message>
        <source>Acquired:</source>
        <translation>取得时间：</translation>
    </message>
    <message>
        <source>First seen:</source>
        <translation>首次看到：</translation>
    </message>
    <message>
        <source>Renewals:</source>
        <translation>续期次数：</translation>
    </message>
    <message>
        <source>Confirmed:</source>
        <translation>最近确认：</translation>
    </message>
    <message>
        <source>Value:</source>
        <translation>值：</translation>
    </message>
    <message>
        <source>Idle:</source>
        <translation>空闲时间：</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>db %1 on %2</source>
        <translation>%2 上的数据库 %1</translation>
    </message>
    <message>
        <source>the key does not exist</source>
        <translation>键不存在</translation>
    </message>
    <message numerus="yes">
        <source>%1, %2 bytes</source>
        <translation>
            <numerusform>%1，%2 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>could not be read: %1</source>
        <translation>无法读取：%1</translation>
    </message>
    <message>
        <source>Mode:</source>
        <translation>模式：</translation>
    </message>
    <message>
        <source>Waiters:</source>
        <translation>等待者：</translation>
    </message>
    <message>
        <source>Fencing token:</source>
        <translation>防护令牌：</translation>
    </message>
    <message>
        <source>%1, elements: %2</source>
        <translation>%1，元素：%2</translation>
    </message>
    <message>
        <source>%1 is connected from %2</source>
        <translation>%1 已从 %2 连接</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>no such key</source>
        <translation>键不存在</translation>
    </message>
    <message>
        <source>holder not readable</source>
        <translation>无法读取持有者</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>Votes:</source>
        <translation>票数：</translation>
    </message>
    <message>
        <source>Connection:</source>
        <translation>连接：</translation>
    </message>
    <message>
        <source>db %1 on %2 masters</source>
        <translation>%2 个主节点上的数据库 %1</translation>
    </message>
    <message>
        <source>unknown: the server does not permit CLIENT LIST</source>
        <translation>未知：服务器不允许执行 CLIENT LIST</translation>
    </message>
    <message>
        <source>unknown: there are too many clients to list without blocking the server</source>
        <translation>未知：客户端过多，全部列出会阻塞服务器</translation>
    </message>
    <message>
        <source>unknown: the token does not identify a connection</source>
        <translation>未知：无法根据令牌确定连接</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>last known: %1</source>
        <translation>最后已知状态：%1</translation>
    </message>
    <message>
        <source>Library:</source>
        <translation>锁组件：</translation>
    </message>
    <message>
        <source>Location:</source>
        <translation>位置：</translation>
    </message>
    <message>
        <source>Related keys:</source>
        <translation>相关键：</translation>
    </message>
    <message>
        <source>before watching started</source>
        <translation>开始监视之前</translation>
    </message>
    <message>
        <source>%1 or later</source>
        <translation>%1 或之后</translation>
    </message>
    <message>
        <source>none observed</source>
        <translation>未观察到</translation>
    </message>
    <message>
        <source>not recognized</source>
        <translation>无法识别</translation>
    </message>
    <message>
        <source>%1% confidence</source>
        <translation>置信度 %1%</translation>
    </message>
    <message>
        <source>%1 is no longer connected and was last seen %2 ago</source>
        <translation>%1 已断开连接；最后一次出现于 %2前</translation>
    </message>
    <message>
        <source>This value is read directly from the key</source>
        <translation>此值直接从键读取</translation>
    </message>
</context>
<context>
    <name>lockscope::LockLink</name>
    <message>
        <source>the database in the link is not a number</source>
        <translation>链接中的数据库编号不是数字</translation>
    </message>
    <message>
        <source>the link contains no usable server address</source>
        <translation>链接中没有可用的服务器地址</translation>
    </message>
    <message>
        <source>this is not a Lockscope link (expected lockscope://open?uri=…&amp;key=…)</source>
        <translation>这不是 Lockscope 链接（应为 lockscope://open?uri=…&amp;key=…）</translation>
    </message>
    <message>
        <source>the link is incomplete or corrupt; copy it again</source>
        <translation>链接不完整或已损坏；请重新复制</translation>
    </message>
</context>
<context>
    <name>lockscope::LockShare</name>
    <message>
        <source>Link copied.</source>
        <translation>链接已复制。</translation>
    </message>
    <message>
        <source>Preparing the incident note for %1…</source>
        <translation>正在准备 %1 的故障记录…</translation>
    </message>
    <message>
        <source>The incident note for %1 was copied to the clipboard.</source>
        <translation>%1 的故障记录已复制到剪贴板。</translation>
    </message>
    <message>
        <source>You cannot link to a sandbox, because the sandbox stops when its tab closes.</source>
        <translation>无法链接到沙箱，因为沙箱会随标签页关闭而停止。</translation>
    </message>
    <message>
        <source>The audit log could not be read, so the note does not include manual actions.</source>
        <translation>无法读取审计日志，因此故障记录不包含人工操作。</translation>
    </message>
    <message>
        <source>The server did not reply, so the incident note shows the last known state.</source>
        <translation>服务器未响应，因此记录显示的是最后已知的状态。</translation>
    </message>
</context>
<context>
    <name>lockscope::LockSummary</name>
    <message>
        <source>Held for</source>
        <translation>已持有</translation>
    </message>
    <message>
        <source>This key might not be a lock.</source>
        <translation>此键可能不是锁。</translation>
    </message>
    <message>
        <source>This is the last known state. Wait until the connection is restored.</source>
        <translation>这是最后已知的状态。请等待连接恢复。</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Too few masters report this holder, so the lock is not held.</source>
        <translation>报告此持有者的主节点不足，因此该锁未被持有。</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>Remaining</source>
        <translation>剩余</translation>
    </message>
    <message>
        <source>Waiters</source>
        <translation>等待者</translation>
    </message>
    <message>
        <source>Signs of life</source>
        <translation>存活迹象</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Cannot identify the holder</source>
        <translation>无法识别持有者</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>kind of problem and its evidence</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>This lock may be stuck. Press F6 to trace the holder before you force-release the lock.</source>
        <translation>此锁可能卡住。强制释放前，请按 F6 追踪持有者。</translation>
    </message>
    <message>
        <source>Press F6 to see whether the holder is active and who is waiting.</source>
        <translation>按 F6 查看持有者是否活跃，以及谁在等待。</translation>
    </message>
    <message>
        <source>Usual hold</source>
        <translation>通常持有时长</translation>
    </message>
</context>
<context>
    <name>lockscope::LockTableLayout</name>
    <message>
        <source>Reset Columns</source>
        <translation>重置列</translation>
    </message>
    <message>
        <source>&amp;Descending</source>
        <translation>降序(&amp;D)</translation>
    </message>
</context>
<context>
    <name>lockscope::LockTableModel</name>
    <message>
        <source>%1: %2</source>
        <comment>column title and value</comment>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>lockscope::LockTableView</name>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
</context>
<context>
    <name>lockscope::LockText</name>
    <message>
        <source>never expires</source>
        <translation>永不过期</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>Found</source>
        <translation>发现</translation>
    </message>
    <message>
        <source>Acquired</source>
        <translation>已获取</translation>
    </message>
    <message>
        <source>Renewed</source>
        <translation>已续期</translation>
    </message>
    <message>
        <source>Holder changed</source>
        <translation>持有者变更</translation>
    </message>
    <message>
        <source>Released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>Evicted</source>
        <translation>被淘汰</translation>
    </message>
    <message>
        <source>Lost its TTL</source>
        <translation>失去 TTL</translation>
    </message>
    <message>
        <source>Gap</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>renewed without holder</source>
        <translation>无持有者却在续期</translation>
    </message>
    <message>
        <source>connection gone</source>
        <translation>连接已消失</translation>
    </message>
    <message>
        <source>held very long</source>
        <translation>持有过久</translation>
    </message>
    <message>
        <source>renewals missing</source>
        <translation>缺少续期</translation>
    </message>
    <message>
        <source>Probably released</source>
        <translation>可能已释放</translation>
    </message>
    <message>
        <source>Probably expired</source>
        <translation>可能已到期</translation>
    </message>
    <message>
        <source>The key has no TTL and never expires. If the holder is dead, the lock remains until it is deleted.</source>
        <translation>该键没有 TTL，永不过期。如果持有者已终止，锁将一直保留，直到被删除。</translation>
    </message>
    <message>
        <source>No lock library was recognized. The key is listed because it matches your pattern.</source>
        <translation>未识别出锁组件。该键与您指定的模式匹配，因此被列出。</translation>
    </message>
    <message>
        <source>There is no evidence that this lock is stuck.</source>
        <translation>没有迹象表明此锁已卡住。</translation>
    </message>
    <message>
        <source>The server confirmed the token and TTL %1 ago.</source>
        <translation>服务器在 %1前确认了令牌和 TTL。</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>Force-released</source>
        <translation>已强制释放</translation>
    </message>
    <message>
        <source>Released, or %1</source>
        <translation>已释放，或%1</translation>
    </message>
    <message>
        <source>This evidence is not conclusive. Before you release the lock, contact the team responsible for the holder.</source>
        <translation>这些依据并非定论。释放锁之前，请联系负责该持有者的团队。</translation>
    </message>
    <message>
        <source>According to this machine&apos;s clock, the lock expired %1 ago. Waiting for the server to confirm.</source>
        <translation>按本机时钟，锁已于 %1前过期。正在等待服务器确认。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>kind of problem and its evidence</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Held for %1.</source>
        <translation>已持有 %1。</translation>
    </message>
    <message>
        <source>The connection is lost. The server last confirmed this lock %1 ago, so the lock may be gone or have a new holder.</source>
        <translation>连接已断开。服务器上次确认此锁是在 %1前，因此该锁可能已消失或已有新的持有者。</translation>
    </message>
    <message>
        <source>The key exists. Its remaining TTL is %1 (full TTL: %2).</source>
        <translation>键存在。剩余 TTL 为 %1（完整 TTL：%2）。</translation>
    </message>
    <message>
        <source>Only %1 of %2 masters report this holder, but %3 are required. The lock is not held, even if a client believes that it holds the lock.</source>
        <translation>%2 个主节点中只有 %1 个报告了此持有者，但至少需要 %3 个。即使客户端认为自己持有该锁，该锁实际上也未被持有。</translation>
    </message>
    <message>
        <source>This is inferred from the key&apos;s name and value. To confirm that the key is a lock, open the row&apos;s menu and choose Mark as › A lock.</source>
        <translation>这是根据键的名称和值推断的。要确认该键是锁，请打开该行的菜单并选择“标记为 › 锁”。</translation>
    </message>
    <message>
        <source>Other masters report a different holder. No holder has a majority, and no client can acquire the lock until some of the keys expire or are released.</source>
        <translation>其他主节点报告了不同的持有者。没有持有者获得多数，在部分键过期或被释放之前，任何客户端都无法获取该锁。</translation>
    </message>
    <message>
        <source>%1 of %2 masters report this holder; the quorum is %3.</source>
        <translation>%2 个主节点中有 %1 个报告了此持有者；至少需要 %3 个。</translation>
    </message>
    <message>
        <source>Some masters are unreachable, so it is unknown whether the lock is held. At the last check, %1 of %2 masters reported this holder; the quorum is %3.</source>
        <translation>部分主节点无法访问，因此无法确定该锁是否被持有。上次检查时，%2 个主节点中有 %1 个报告了此持有者；至少需要 %3 个。</translation>
    </message>
    <message>
        <source>Lost on the server</source>
        <translation>在服务器端丢失</translation>
    </message>
    <message>
        <source>The server last confirmed this lock %1 ago. After that, the connection was interrupted or the server became unavailable. Checking again.</source>
        <translation>服务器上次确认此锁是在 %1前，之后连接中断或服务器不可用。正在重新检查。</translation>
    </message>
    <message>
        <source>This is probably a %1 lock (%2% confidence).</source>
        <translation>这很可能是 %1 锁（置信度 %2%）。</translation>
    </message>
    <message>
        <source>This key may not be a lock: %1.</source>
        <translation>此键可能不是锁：%1。</translation>
    </message>
    <message>
        <source>possibly stuck</source>
        <translation>可能卡住</translation>
    </message>
</context>
<context>
    <name>lockscope::LocksPage</name>
    <message>
        <source>Close this panel</source>
        <translation>关闭此面板</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Grouping</source>
        <translation>分组方式</translation>
    </message>
    <message>
        <source>No grouping</source>
        <translation>不分组</translation>
    </message>
    <message>
        <source>By lock group</source>
        <translation>按锁组</translation>
    </message>
    <message>
        <source>By holder</source>
        <translation>按持有者</translation>
    </message>
</context>
<context>
    <name>lockscope::ManualWindow</name>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>搜索手册（英文）</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
</context>
<context>
    <name>lockscope::Marks</name>
    <message>
        <source>the file is not a list of marked keys</source>
        <translation>该文件不是已标记键的列表</translation>
    </message>
    <message>
        <source>entry %1 is invalid: the fields server, db, key and mark are required, and mark must be &apos;lock&apos; or &apos;none&apos;</source>
        <translation>条目 %1 无效：必须包含 server、db、key 和 mark 字段，且 mark 必须为“lock”或“none”</translation>
    </message>
</context>
<context>
    <name>lockscope::MasterPasswords</name>
    <message>
        <source>Each master has its own password</source>
        <translation>每个主节点有各自的密码</translation>
    </message>
    <message>
        <source>To use a different username for a master, put it in that master&apos;s URI.</source>
        <translation>要为某个主节点使用不同的用户名，请将用户名写入该主节点的 URI。</translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation>%1 的密码</translation>
    </message>
</context>
<context>
    <name>lockscope::Memory</name>
    <message>
        <source>The recorder on this computer cannot save what it sees. Check its disk space</source>
        <translation>本机的录制器无法保存观察到的内容。请检查其磁盘空间</translation>
    </message>
    <message>
        <source>The recorder on this computer has stopped saving what it sees</source>
        <translation>本机的录制器已停止保存观察到的内容</translation>
    </message>
    <message>
        <source>The recording has too many locks to look up their ages</source>
        <translation>录制数据中的锁过多，无法查询其持有时长</translation>
    </message>
    <message>
        <source>The end of the recording is damaged</source>
        <translation>录制数据的末尾已损坏</translation>
    </message>
    <message>
        <source>The recording is too large to read the activity of the lock groups</source>
        <translation>录制数据过大，无法读取各锁组的活动</translation>
    </message>
    <message>
        <source>A part of the recording is damaged, from %1</source>
        <translation>录制数据自 %1 起有一部分已损坏</translation>
    </message>
    <message>
        <source>The recorder could not write its recording, from %1</source>
        <translation>录制器自 %1 起未能写入录制数据</translation>
    </message>
    <message>
        <source>Nothing has been recorded since %1</source>
        <translation>自 %1 起没有任何录制数据</translation>
    </message>
    <message>
        <source>Nothing was recorded from %1 to %2</source>
        <translation>从 %1 到 %2 没有任何记录</translation>
    </message>
    <message>
        <source>The ages of the locks cannot be saved, so later commands may show them as younger: %1</source>
        <translation>无法保存锁的持有时长，之后的命令显示的时长可能偏短：%1</translation>
    </message>
    <message>
        <source>Some earlier observations are from before a restart or failover</source>
        <translation>部分早先的观察结果来自重启或故障转移之前</translation>
    </message>
    <message>
        <source>Earlier observations cannot be read: %1. Upgrade Lockscope to use them</source>
        <translation>无法读取早先的观察结果：%1。请升级 Lockscope 以使用它们</translation>
    </message>
    <message>
        <source>Earlier observations cannot be read: %1. Check the file&apos;s permissions, or delete it</source>
        <translation>无法读取早先的观察结果：%1。请检查该文件的权限，或将其删除</translation>
    </message>
    <message>
        <source>%1 (before a restart or failover)</source>
        <translation>%1（重启或故障转移之前）</translation>
    </message>
    <message>
        <source>%1 (another server, or before a restart)</source>
        <translation>%1（另一台服务器，或重启之前）</translation>
    </message>
</context>
<context>
    <name>lockscope::MessageStrip</name>
    <message>
        <source>Close this message</source>
        <translation>关闭此消息</translation>
    </message>
</context>
<context>
    <name>lockscope::Monitor</name>
    <message>
        <source>this group is already declared; edit its section in Tools › Lock libraries</source>
        <translation>此锁组已声明；请在“工具 › 锁组件”中编辑对应的节</translation>
    </message>
    <message>
        <source>the declaration has been edited; remove it in Tools › Lock libraries</source>
        <translation>该声明已被编辑；请在“工具 › 锁组件”中将其移除</translation>
    </message>
    <message>
        <source>Worth checking</source>
        <translation>值得检查</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Blocks clients</source>
        <translation>阻塞客户端</translation>
    </message>
    <message numerus="yes">
        <source>leader, %n standbys</source>
        <translation>
            <numerusform>领导者，%n 个备用</numerusform>
        </translation>
    </message>
    <message>
        <source>leader, with standby</source>
        <translation>领导者，有备用</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>领导者</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>正在检查…</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Problems cannot be checked until the server responds.</source>
        <translation>服务器响应后才能检查问题。</translation>
    </message>
    <message numerus="yes">
        <source>%n problems found.</source>
        <translation>
            <numerusform>发现 %n 个问题。</numerusform>
        </translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>未发现问题。</translation>
    </message>
    <message>
        <source>No problems found so far.</source>
        <translation>目前未发现问题。</translation>
    </message>
    <message numerus="yes">
        <source>%n findings are worth checking.</source>
        <translation>
            <numerusform>有 %n 项发现值得检查。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2 loses it, and %3 continues</source>
        <translation>%1：%2 失去该锁，%3 继续运行</translation>
    </message>
    <message>
        <source>Recommendation: release one lock to break the cycle.</source>
        <translation>建议：释放其中一个锁以打破循环。</translation>
    </message>
    <message>
        <source>Recommendation: wait for the holder to finish.</source>
        <translation>建议：等待持有者完成。</translation>
    </message>
    <message>
        <source>Recommendation: release only if the holder has stopped.</source>
        <translation>建议：仅在持有者已停止时释放。</translation>
    </message>
    <message>
        <source>%1/min</source>
        <translation>%1/分钟</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>Recommendation: ask the operator who took this lock over.</source>
        <translation>建议：请询问接管此锁的运维人员。</translation>
    </message>
    <message>
        <source>Possibly blocking</source>
        <translation>可能阻塞</translation>
    </message>
    <message>
        <source>No lock has been acquired since %1.</source>
        <translation>自 %1 起没有任何锁被获取。</translation>
    </message>
    <message>
        <source>this key is too long for a declaration</source>
        <translation>此键过长，无法声明</translation>
    </message>
    <message>
        <source>No lock activity has been seen.</source>
        <translation>尚未见到任何锁活动。</translation>
    </message>
    <message>
        <source>Recommendation: keep this data, and rename the lock.</source>
        <translation>建议：保留此数据，并为锁改名。</translation>
    </message>
    <message>
        <source>Recommendation: restart the holder only if hung.</source>
        <translation>建议：仅在持有者挂起时才重启它。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>held ≥ %1; usually %2</source>
        <translation>已持有 ≥ %1；通常 %2</translation>
    </message>
    <message>
        <source>This group behaves like a mutex: clients have released its locks %L1 times, usually after %2. This role can hide a stuck lock.</source>
        <translation>此锁组的行为类似互斥锁：客户端已释放其锁 %L1 次，通常持有 %2。此角色可能掩盖卡住的锁。</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>最多 %1</translation>
    </message>
    <message>
        <source>schedule</source>
        <translation>定时任务</translation>
    </message>
    <message>
        <source>queued job</source>
        <translation>排队任务</translation>
    </message>
    <message>
        <source>throttle</source>
        <translation>限流</translation>
    </message>
    <message>
        <source>not a lock</source>
        <translation>不是锁</translation>
    </message>
    <message>
        <source>semaphore</source>
        <translation>信号量</translation>
    </message>
    <message>
        <source>Unverified</source>
        <translation>未验证</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Release…</source>
        <translation>释放…</translation>
    </message>
    <message>
        <source>Release %1…</source>
        <translation>释放 %1 个…</translation>
    </message>
    <message>
        <source>(other groups)</source>
        <translation>（其他锁组）</translation>
    </message>
    <message>
        <source>%1 (db %2)</source>
        <translation>%1（数据库 %2）</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>未观测</translation>
    </message>
    <message>
        <source>Quiet since %1</source>
        <translation>自 %1 起无活动</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>usually %1</source>
        <translation>通常 %1</translation>
    </message>
    <message>
        <source>In the last %1: in use for %2, a problem for %3, not observed for %4.</source>
        <translation>最近 %1内：使用 %2，存在问题 %3，未观测 %4。</translation>
    </message>
    <message>
        <source>Click Diagnose to identify holders and waiters.</source>
        <translation>点击“诊断”可识别持有者和等待者。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <comment>result and its limit</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>A leader renews its lock, but this lock is not being renewed. The group would remain unverified.</source>
        <translation>领导者会为锁续期，但此锁没有被续期。该锁组仍将是未验证状态。</translation>
    </message>
    <message>
        <source>This role needs a TTL, but the key has none. The group would remain unverified.</source>
        <translation>此角色需要 TTL，但该键没有 TTL。该锁组仍将是未验证状态。</translation>
    </message>
    <message>
        <source>%1 is quiet</source>
        <translation>%1 无活动</translation>
    </message>
    <message>
        <source>%1 and %2 more are quiet</source>
        <translation>%1 及另外 %2 个锁组无活动</translation>
    </message>
    <message>
        <source>Recommendation: uncheck the keys that contain data.</source>
        <translation>建议：取消勾选包含数据的键。</translation>
    </message>
    <message>
        <source>Recommendation: ask the operator who took one of these locks over.</source>
        <translation>建议：询问接管了其中某个锁的操作员。</translation>
    </message>
    <message>
        <source>Recommendation: restart live holders only if hung.</source>
        <translation>建议：仅在存活的持有者卡死时才重启它们。</translation>
    </message>
    <message>
        <source>Recommendation: wait for the live holders to finish.</source>
        <translation>建议：等待存活的持有者完成。</translation>
    </message>
    <message>
        <source>Recommendation: proceed.</source>
        <translation>建议：继续。</translation>
    </message>
    <message>
        <source>Recommendation: release only the locks whose holders have stopped.</source>
        <translation>建议：只释放持有者已停止的锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::MonitorControl</name>
    <message>
        <source>Clear period</source>
        <translation>清除时间段</translation>
    </message>
    <message>
        <source>Group rates, the history and the Incidents page show %1.</source>
        <translation>锁组速率、历史和“事故”页面显示 %1。</translation>
    </message>
</context>
<context>
    <name>lockscope::NodeTracer</name>
    <message>
        <source>The latency of %1 rose to %2.</source>
        <translation>%1 的延迟升至 %2。</translation>
    </message>
    <message>
        <source>Free memory on %1 dropped to %2.</source>
        <translation>%1 的可用内存降至 %2。</translation>
    </message>
    <message>
        <source>MONITOR output from %1 is delayed by more than %2, which means that the server is buffering the output.</source>
        <translation>来自 %1 的 MONITOR 输出延迟超过 %2，说明服务器正在缓冲输出。</translation>
    </message>
    <message>
        <source>a failover occurred during the trace, and the new master was not traced</source>
        <translation>追踪期间发生了故障转移，新的主节点未被追踪</translation>
    </message>
    <message>
        <source>Lockscope was suspended for %1. During that time, the server buffered the MONITOR output.</source>
        <translation>Lockscope 被挂起了 %1。在此期间，服务器缓冲了 MONITOR 输出。</translation>
    </message>
    <message>
        <source>Lockscope cannot parse the MONITOR output from %1.</source>
        <translation>Lockscope 无法解析 %1 的 MONITOR 输出。</translation>
    </message>
    <message>
        <source>cluster slots moved during the trace, so results may be incomplete for locks in those slots</source>
        <translation>追踪期间集群槽位发生了迁移，这些槽位中的锁的结果可能不完整</translation>
    </message>
    <message>
        <source>%1 did not reply within %2.</source>
        <translation>%1 在 %2内未响应。</translation>
    </message>
    <message>
        <source>Server %1 buffered %2 of MONITOR output because the connection could not keep up with the traffic.</source>
        <translation>服务器 %1 已缓冲 %2 的 MONITOR 输出，因为连接速度跟不上当前流量。</translation>
    </message>
    <message>
        <source>%1 is a replica, so a trace cannot see lock clients or failed acquisition attempts; %2</source>
        <translation>%1 是副本，因此追踪无法看到锁的客户端和失败的获取尝试；%2</translation>
    </message>
</context>
<context>
    <name>lockscope::NormalGroupDialog</name>
    <message>
        <source>Declare a lock group</source>
        <translation>声明锁组</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Leader: one holder renews the lock, and standbys retry</source>
        <translation>领导者：一个持有者持续续期，备用进程不断重试</translation>
    </message>
    <message>
        <source>Throttle: the key is meant to expire</source>
        <translation>限流：该键本应过期</translation>
    </message>
    <message>
        <source>Schedule: the lock is kept after the job, and rivals skip</source>
        <translation>定时任务：任务结束后仍保留锁，其他进程跳过</translation>
    </message>
    <message>
        <source>Queued job: another process releases the lock later</source>
        <translation>排队任务：稍后由另一个进程释放锁</translation>
    </message>
    <message>
        <source>Not a lock</source>
        <translation>不是锁</translation>
    </message>
    <message>
        <source>&amp;Declare</source>
        <translation>声明(&amp;D)</translation>
    </message>
    <message>
        <source>What is normal for the keys that match %1?</source>
        <translation>对于匹配 %1 的键，哪种行为是正常的？</translation>
    </message>
    <message>
        <source>Lockscope adds these lines to %1. They apply to verdicts and alerts on every server that you watch from this computer.</source>
        <translation>Lockscope 会将以下几行添加到 %1。它们适用于在此计算机上监视的所有服务器的判定和告警。</translation>
    </message>
    <message>
        <source>Choose a role</source>
        <translation>选择角色</translation>
    </message>
</context>
<context>
    <name>lockscope::NotificationQuestion</name>
    <message>
        <source>&amp;Not now</source>
        <translation>暂不(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Enable for the whole server</source>
        <translation>为整个服务器启用(&amp;E)</translation>
    </message>
    <message>
        <source>Enable keyspace notifications?</source>
        <translation>是否启用键空间通知？</translation>
    </message>
    <message>
        <source>notify-keyspace-events will change from “%1” to “%2”. This setting affects the whole server: changes to all keys are published to subscribers, which adds a small cost to each write. The setting stays in effect after Lockscope exits, until you change it or the server restarts.</source>
        <translation>notify-keyspace-events 将从“%1”改为“%2”。此设置影响整个服务器：所有键的变更都会发布给订阅者，这会略微增加每次写入的开销。Lockscope 退出后该设置仍然有效，直到您再次更改或服务器重启。</translation>
    </message>
</context>
<context>
    <name>lockscope::Omissions</name>
    <message numerus="yes">
        <source>%n keys may be locks</source>
        <translation>
            <numerusform>%n 个键可能是锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n keys)</source>
        <translation>
            <numerusform>%1（%n 个键）</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys were skipped because a sample of similar keys contained no locks</source>
        <translation>
            <numerusform>已跳过 %n 个键，因为对同类键抽样时未发现锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n keys could not be read and may include locks: %1. To grant this user the missing permission, run ACL SETUSER %2 &apos;%3&apos;</source>
        <translation>
            <numerusform>有 %n 个键无法读取，其中可能有锁：%1。要为此用户授予缺少的权限，请运行 ACL SETUSER %2 &apos;%3&apos;</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n non-empty databases were not scanned: %1. Select them with --db</source>
        <translation>
            <numerusform>有 %n 个非空数据库未被扫描：%1。请使用 --db 选择这些数据库</numerusform>
        </translation>
    </message>
    <message>
        <source>other databases contain keys: %1</source>
        <translation>其他数据库中有键：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::OperationControl</name>
    <message>
        <source>Force-release: %1</source>
        <translation>强制释放：%1</translation>
    </message>
    <message>
        <source>Select a lock first</source>
        <translation>请先选择一个锁</translation>
    </message>
    <message>
        <source>You have lost the lock %1: %2</source>
        <translation>您已失去锁 %1：%2</translation>
    </message>
    <message>
        <source>Review and force-release the selected locks (%1)</source>
        <translation>检查并强制释放所选的锁（%1）</translation>
    </message>
    <message>
        <source>Acquire a lock manually (%1)</source>
        <translation>手动获取锁（%1）</translation>
    </message>
    <message>
        <source>Another client may now hold the lock. Stop any work that depends on it.</source>
        <translation>该锁现在可能由其他客户端持有。请停止所有依赖该锁的工作。</translation>
    </message>
    <message>
        <source>Force-release is not available.</source>
        <translation>当前无法强制释放。</translation>
    </message>
    <message>
        <source>Problem while force-releasing %1: %2</source>
        <translation>强制释放 %1 时出现问题：%2</translation>
    </message>
    <message>
        <source>Acquire is not available.</source>
        <translation>无法获取锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::Operations</name>
    <message>
        <source>the TTL must be at least 1 ms</source>
        <translation>TTL 必须至少为 1 毫秒</translation>
    </message>
    <message>
        <source>unexpected reply to SET</source>
        <translation>SET 返回了意外的响应</translation>
    </message>
    <message>
        <source>the fencing counter is not a number</source>
        <translation>防护计数器不是数字</translation>
    </message>
    <message>
        <source>the request was canceled before the server replied</source>
        <translation>请求在服务器响应之前被取消</translation>
    </message>
    <message>
        <source>the key that stores the lock&apos;s expiry time is in another cluster slot</source>
        <translation>保存锁过期时间的键位于其他集群槽位</translation>
    </message>
    <message>
        <source>unexpected reply from the script</source>
        <translation>脚本返回了意外的响应</translation>
    </message>
    <message>
        <source>this action requires the holder&apos;s token</source>
        <translation>此操作需要持有者的令牌</translation>
    </message>
    <message>
        <source>the connection with this ID and address no longer exists</source>
        <translation>与此 ID 和地址对应的连接已不存在</translation>
    </message>
    <message>
        <source>No client is subscribed to %1, so the holder is unlikely to receive the request.</source>
        <translation>没有客户端订阅 %1，因此持有者很可能收不到请求。</translation>
    </message>
    <message>
        <source>Subscribers on replicas also receive the request, but are not counted.</source>
        <translation>副本上的订阅者也会收到请求，但未计入。</translation>
    </message>
    <message>
        <source>the client name contains the holder&apos;s token or ID</source>
        <translation>客户端名称包含持有者的令牌或 ID</translation>
    </message>
    <message>
        <source>the client name contains the holder&apos;s host and process ID</source>
        <translation>客户端名称包含持有者的主机和进程 ID</translation>
    </message>
    <message>
        <source>there is no connection to this server</source>
        <translation>未连接到此服务器</translation>
    </message>
    <message>
        <source>a force-release requires at least one lock and a reason</source>
        <translation>强制释放需要至少选择一个锁并填写原因</translation>
    </message>
    <message>
        <source>enabling writes requires a reason</source>
        <translation>启用写入需要填写原因</translation>
    </message>
    <message>
        <source>%1 of %2 masters agreed, but %3 are required; these failed: %4</source>
        <translation>%2 个主节点中有 %1 个同意，但至少需要 %3 个；失败的主节点：%4</translation>
    </message>
    <message>
        <source>the key no longer exists</source>
        <translation>该键已不存在</translation>
    </message>
    <message>
        <source>the lease expired before the reply arrived</source>
        <translation>响应到达之前租约已过期</translation>
    </message>
    <message>
        <source>another client holds the lock on %1 of %2 masters</source>
        <translation>%2 个主节点中，有 %1 个上的锁由其他客户端持有</translation>
    </message>
    <message>
        <source>the lock is missing on %1 of %2 masters</source>
        <translation>%2 个主节点中有 %1 个缺少该锁</translation>
    </message>
    <message>
        <source>%1 of %2 masters did not reply</source>
        <translation>%2 个主节点中有 %1 个未响应</translation>
    </message>
    <message>
        <source>only %1 of %2 masters accepted the new token, so the lock is not held with that token</source>
        <translation>%2 个主节点中只有 %1 个接受了新令牌，因此未能用该令牌持有锁</translation>
    </message>
    <message>
        <source>%1 (continue only if the value is %2)</source>
        <translation>%1（仅当值为 %2 时继续）</translation>
    </message>
    <message>
        <source>; the lock was acquired and then released</source>
        <translation>；锁已获取，随后被释放</translation>
    </message>
    <message>
        <source>this holder is a reader, so taking over its lock would block writers but not other readers</source>
        <translation>此持有者是读者，接管其锁只能阻止写者，无法阻止其他读者</translation>
    </message>
    <message>
        <source>Clients subscribed to %2: %1. Lockscope cannot tell whether the holder is one of them.</source>
        <translation>订阅 %2 的客户端数：%1。Lockscope 无法确定持有者是否在其中。</translation>
    </message>
    <message>
        <source>the client name contains the holder&apos;s host name, but several programs may run on that host</source>
        <translation>客户端名称包含持有者的主机名，但该主机上可能运行着多个程序</translation>
    </message>
    <message>
        <source>the client is connected from the holder&apos;s address, but several programs may share that address</source>
        <translation>客户端从持有者的地址连接，但可能有多个程序共用该地址</translation>
    </message>
    <message>
        <source>a lock requires a key and a TTL of at least 1 ms</source>
        <translation>加锁需要指定键，且 TTL 至少为 1 毫秒</translation>
    </message>
    <message>
        <source>the lock has no token to check; use force-release instead</source>
        <translation>该锁没有可校验的令牌；请改用 force-release</translation>
    </message>
    <message>
        <source>the key is of type %1, which this library never uses</source>
        <translation>此键的类型为 %1，该锁组件从不使用此类型</translation>
    </message>
    <message>
        <source>this action requires a Lua script, but the server does not allow EVAL. Without scripts, Lockscope can release only locks that store a token in a string key. Enable EVAL (+eval for an ACL user), or release the lock from the application that holds it</source>
        <translation>此操作需要 Lua 脚本，但服务器不允许执行 EVAL。无法使用脚本时，Lockscope 只能释放字符串类型的锁（值为令牌）。请启用 EVAL（ACL 用户需授予 +eval），或在持有锁的应用中释放该锁</translation>
    </message>
    <message>
        <source>the token contains the client&apos;s name or address</source>
        <translation>令牌包含该客户端的名称或地址</translation>
    </message>
    <message>
        <source>Lockscope could count subscribers on only %1 of %2 masters.</source>
        <translation>%2 个主节点中，只有 %1 个能统计到订阅者数量。</translation>
    </message>
    <message>
        <source>no master serves this key&apos;s slot</source>
        <translation>没有主节点负责此键所在的槽位</translation>
    </message>
    <message>
        <source>to close a client connection, connect directly to the master that serves the client</source>
        <translation>要关闭客户端连接，请直接连接该客户端所在的主节点</translation>
    </message>
    <message>
        <source>this master accepted the new token, but the change was rolled back because the quorum was not reached</source>
        <translation>此主节点接受了新令牌，但因未达到法定多数，更改已回滚</translation>
    </message>
    <message>
        <source>the lock is held with a different token</source>
        <translation>该锁已被持有，但令牌不同</translation>
    </message>
    <message>
        <source>the lock is held with a different token on %1 of %2 masters</source>
        <translation>%2 个主节点中有 %1 个上的锁使用了其他令牌</translation>
    </message>
    <message>
        <source>the token cannot be checked atomically: scripts are not allowed, and the server rejects transactions because its memory is full. Free some memory, allow EVAL, or release the lock without a token check (--any-token --yes)</source>
        <translation>无法以原子方式检查令牌：服务器不允许使用脚本，且因内存已满而拒绝事务。请释放部分内存、允许 EVAL，或跳过令牌检查直接释放该锁（--any-token --yes）</translation>
    </message>
    <message>
        <source>this key only stores auxiliary data for a lock. Release the lock itself, and Lockscope will update the auxiliary keys just as the library would</source>
        <translation>此键只保存锁的辅助数据。请释放锁本身，Lockscope 会按锁组件的方式更新辅助键</translation>
    </message>
    <message>
        <source>to take over a lock, use a token that differs from the current holder&apos;s</source>
        <translation>要接管锁，请使用与当前持有者的令牌不同的令牌</translation>
    </message>
    <message>
        <source>these related keys are in other cluster slots, so they cannot be updated atomically with the lock: %1. You can apply the action to the lock key alone. In that case, the related keys will be left unchanged and waiters will not be notified</source>
        <translation>以下相关键位于集群的其他槽位，无法与锁一起原子更新：%1。可以只对锁自身的键执行操作，但相关键将保持不变，等待者也不会收到通知</translation>
    </message>
    <message>
        <source>the lock was reacquired or renewed with the same token after you selected it</source>
        <translation>该锁在被选中之后已用同一令牌重新获取或续期</translation>
    </message>
    <message>
        <source>; the lock is not held by this request</source>
        <translation>；此请求未持有该锁</translation>
    </message>
    <message>
        <source>%1 holders share this key&apos;s TTL, so changing it would affect all of them</source>
        <translation>此键的 TTL 由 %1 个持有者共用，更改它会影响所有持有者</translation>
    </message>
    <message>
        <source>the client ID and address are required to close a connection</source>
        <translation>关闭连接需要客户端 ID 和地址</translation>
    </message>
    <message>
        <source>the master that confirmed this action is being replaced in a failover, so the lock may be unchanged on the new master</source>
        <translation>确认此操作的主节点正在进行故障转移，因此新主节点上的锁可能仍未改变</translation>
    </message>
    <message>
        <source>the token cannot be checked atomically because the server allows neither scripts (EVAL) nor transactions (WATCH, MULTI and EXEC). Enable scripts or transactions, or release the lock from the application that holds it</source>
        <translation>服务器既不允许脚本（EVAL），也不允许事务（WATCH、MULTI 和 EXEC），因此无法以原子方式检查令牌。请启用脚本或事务，或从持有锁的应用程序中释放锁</translation>
    </message>
    <message>
        <source>; if the lock was acquired anyway, its token is %1</source>
        <translation>；如果请求实际上已成功，则锁的令牌为 %1</translation>
    </message>
    <message>
        <source>the lock changed during every release attempt, which means that its holder is still running. Nothing was deleted</source>
        <translation>每次尝试释放时锁都被修改，说明其持有者仍在运行。未删除任何内容</translation>
    </message>
    <message>
        <source>this key is not a lock: its name or related keys indicate that its value (%1) is a counter. Deleting or changing the key would affect the clients that depend on it</source>
        <translation>此键不是锁：从键名或相关键来看，其值 %1 是计数器。删除或更改此键会影响依赖它的客户端</translation>
    </message>
    <message>
        <source>the lock was skipped because it no longer matches the filter</source>
        <translation>该锁不再匹配筛选条件，已跳过</translation>
    </message>
    <message>
        <source>the lock may have been reacquired with the same token, and its key could not be watched (WATCH). To release the lock anyway, select it without a filter</source>
        <translation>该锁可能已用相同的令牌重新获取，且无法监视其键（WATCH）。如仍要释放，请不使用筛选条件选择该锁</translation>
    </message>
    <message>
        <source>%1:%2: announce-actions must be yes or no. The action was not announced.</source>
        <translation>%1:%2：announce-actions 必须为 yes 或 no。此操作未通告。</translation>
    </message>
    <message>
        <source>%1. To write a string anyway, choose the format plain (--family)</source>
        <translation>%1。如果仍要写入字符串，请选择 plain 格式（--family）</translation>
    </message>
    <message>
        <source>%1. Choose the format of the lock (--family): %2</source>
        <translation>%1。请选择锁的格式（--family）：%2</translation>
    </message>
    <message>
        <source>the holder&apos;s library stores this lock as a %1, but acquire writes a string, so that library&apos;s clients would fail with WRONGTYPE instead of waiting. To keep them out, take the lock over from its holder, or choose its format (--family) if it is one of these: %2</source>
        <translation>持有者的锁组件以 %1 类型存储此锁，而 acquire 写入的是字符串，因此该锁组件的客户端会因 WRONGTYPE 而失败，而不是等待。要阻止这些客户端，请从持有者处接管此锁；如果锁的格式是以下之一，也可以选择该格式（--family）：%2</translation>
    </message>
    <message>
        <source>a %1 lock needs a single master, and cannot have a fencing token or a token of your choice</source>
        <translation>%1 锁只能用于单个主节点，且不能使用防护令牌或自定义令牌</translation>
    </message>
</context>
<context>
    <name>lockscope::OutputGuard</name>
    <message>
        <source>%1 is a Lockscope configuration file. Choose another file</source>
        <translation>%1 是 Lockscope 的配置文件。请选择其他文件</translation>
    </message>
    <message>
        <source>%1 stores alerts or silences. Choose another file</source>
        <translation>%1 用于保存告警或静默规则。请选择其他文件</translation>
    </message>
    <message>
        <source>%1 is in use by an active recording. Choose another file</source>
        <translation>%1 正用于录制。请选择其他文件</translation>
    </message>
    <message>
        <source>%1 is also an input file for this operation. Choose another file</source>
        <translation>%1 同时也是此操作的输入文件。请选择其他文件</translation>
    </message>
    <message>
        <source>%1 is part of an audit log or another database. Choose another file</source>
        <translation>%1 是审计日志或其他数据库的一部分。请选择其他文件</translation>
    </message>
    <message>
        <source>%1 stores a connection&apos;s recording. Choose another file</source>
        <translation>%1 是某个连接的录制文件。请选择其他文件</translation>
    </message>
</context>
<context>
    <name>lockscope::OverviewPage</name>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Open deployments</source>
        <translation>已打开的部署</translation>
    </message>
    <message>
        <source>Saved and recent connections</source>
        <translation>已保存和最近使用的连接</translation>
    </message>
    <message>
        <source>Inspect and safely release distributed locks in Redis.</source>
        <translation>查看并安全释放 Redis 中的分布式锁。</translation>
    </message>
    <message>
        <source>Redis URI</source>
        <translation>Redis URI</translation>
    </message>
    <message>
        <source>Paste a URI, such as redis://user:password@host:6379/0</source>
        <translation>粘贴 URI，例如 redis://user:password@host:6379/0</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>New connection…</source>
        <translation>新建连接…</translation>
    </message>
    <message>
        <source>Saved connections…</source>
        <translation>已保存的连接…</translation>
    </message>
    <message>
        <source>Open recording…</source>
        <translation>打开录制文件…</translation>
    </message>
    <message>
        <source>Try the demo</source>
        <translation>试用演示</translation>
    </message>
    <message>
        <source>Lockscope also accepts host:port, a redis-cli command, and URIs for TLS, Sentinel, Cluster and Unix sockets. Press F1 for the manual.</source>
        <translation>也可以输入 host:port、redis-cli 命令，或 TLS、Sentinel、集群和 Unix 套接字的 URI。按 F1 查看手册。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>环境</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Tokens and hosts are hidden until you press F8 again.</source>
        <translation>令牌和主机已隐藏，直到您再次按 F8。</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>目前 %1</translation>
    </message>
    <message>
        <source>%1; no lock activity</source>
        <translation>%1；没有锁活动</translation>
    </message>
</context>
<context>
    <name>lockscope::OwnLocks</name>
    <message>
        <source>Huey keeps its locks and task results in a hash of this name, so a string would make its tasks fail with WRONGTYPE</source>
        <translation>Huey 将锁和任务结果保存在同名的哈希中，因此写入字符串会使其任务因 WRONGTYPE 而失败</translation>
    </message>
    <message>
        <source>Bull and BullMQ overwrite a job&apos;s lock when they start the job, so this lock would not keep a worker out. Pause the queue instead</source>
        <translation>Bull 和 BullMQ 在启动任务时会覆盖该任务的锁，因此此锁无法阻止工作进程。请改为暂停队列</translation>
    </message>
    <message>
        <source>Redisson keeps a semaphore&apos;s permits in a sorted set of this name, so a string would make its clients fail with WRONGTYPE</source>
        <translation>Redisson 将信号量的许可保存在同名的有序集合中，因此写入字符串会使其客户端因 WRONGTYPE 而失败</translation>
    </message>
    <message>
        <source>Redisson uses this server. If this is one of its locks, a string makes its clients fail with WRONGTYPE instead of waiting</source>
        <translation>Redisson 正在使用此服务器。如果这是 Redisson 的锁，字符串会使其客户端因 WRONGTYPE 而失败，而不是等待</translation>
    </message>
</context>
<context>
    <name>lockscope::PageBar</name>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>Audit</source>
        <translation>审计</translation>
    </message>
    <message>
        <source>Stress</source>
        <translation>压测</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>页面</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>事故</translation>
    </message>
    <message>
        <source>Views of this page</source>
        <translation>此页面的视图</translation>
    </message>
    <message numerus="yes">
        <source>%Ln alerts</source>
        <translation>
            <numerusform>%Ln 条告警</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::PageServer</name>
    <message>
        <source>%1 is not an address of this machine</source>
        <translation>%1 不是本机的地址</translation>
    </message>
    <message>
        <source>port %1 on %2 is not available: %3</source>
        <translation>无法使用 %2 的端口 %1：%3</translation>
    </message>
</context>
<context>
    <name>lockscope::PasswordWait</name>
    <message>
        <source>Waiting for the password…</source>
        <translation>正在等待密码…</translation>
    </message>
    <message>
        <source>The password command is running.</source>
        <translation>密码命令正在运行。</translation>
    </message>
    <message>
        <source>The system keychain may be waiting to be unlocked.</source>
        <translation>系统密钥环可能正在等待您解锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::PastControl</name>
    <message>
        <source>Violated: %1</source>
        <translation>违例：%1</translation>
    </message>
    <message>
        <source>Previous vi&amp;olation</source>
        <translation>上一处违例(&amp;O)</translation>
    </message>
    <message>
        <source>This is a recording, so locks cannot be changed.</source>
        <translation>这是录制内容，因此无法更改锁。</translation>
    </message>
    <message>
        <source>Show periods when an exclusive lock had several holders at once</source>
        <translation>显示独占锁同时有多个持有者的时段</translation>
    </message>
    <message>
        <source>Ne&amp;xt violation</source>
        <translation>下一个违规(&amp;X)</translation>
    </message>
    <message>
        <source>History is read-only. Lockscope keeps watching the server in the background.</source>
        <translation>历史为只读。Lockscope 仍在后台监视服务器。</translation>
    </message>
    <message>
        <source>History: viewing %1 (%2 ago).</source>
        <translation>历史：正在查看 %1（%2前）。</translation>
    </message>
</context>
<context>
    <name>lockscope::PastText</name>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>earlier gaps: %1</source>
        <translation>更早的缺口：%1</translation>
    </message>
    <message>
        <source>Two holders overlapped.</source>
        <translation>两个持有者同时持有该锁。</translation>
    </message>
    <message>
        <source>Token prefix: %1</source>
        <translation>令牌前缀：%1</translation>
    </message>
    <message>
        <source>Token fingerprint: %1</source>
        <translation>令牌指纹：%1</translation>
    </message>
    <message>
        <source>Token created: %1</source>
        <translation>令牌创建时间：%1</translation>
    </message>
    <message>
        <source>the recording is incomplete</source>
        <translation>录制不完整</translation>
    </message>
    <message>
        <source>probably %1</source>
        <translation>可能是 %1</translation>
    </message>
</context>
<context>
    <name>lockscope::PlainThread</name>
    <message>
        <source>cannot start a thread. Raise the process limit (ulimit -u, TasksMax) or the memory limit (ulimit -v)</source>
        <translation>无法启动线程。请提高进程数限制（ulimit -u、TasksMax）或内存限制（ulimit -v）</translation>
    </message>
</context>
<context>
    <name>lockscope::PointerGuard</name>
    <message numerus="yes">
        <source>%Ln new locks are not shown yet</source>
        <translation>
            <numerusform>%Ln 个新锁尚未显示</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>At least %Ln new locks are not shown yet</source>
        <translation>
            <numerusform>至少 %Ln 个新锁尚未显示</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::PreferencesDialog</name>
    <message>
        <source>Reduce &amp;motion</source>
        <translation>减少动画(&amp;M)</translation>
    </message>
    <message>
        <source>Record the first %1 characters of to&amp;kens</source>
        <translation>录制令牌的前 %1 个字符(&amp;K)</translation>
    </message>
    <message>
        <source>Preferences</source>
        <translation>首选项</translation>
    </message>
    <message>
        <source>System language</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>System theme</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>浅色</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>深色</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>&amp;Language:</source>
        <translation>语言(&amp;L)：</translation>
    </message>
    <message>
        <source>LOCKSCOPE_LANGUAGE is set and overrides this setting.</source>
        <translation>已设置 LOCKSCOPE_LANGUAGE，它优先于此设置。</translation>
    </message>
    <message>
        <source>&amp;Theme:</source>
        <translation>主题(&amp;T)：</translation>
    </message>
    <message>
        <source>days</source>
        <translation>天</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>录制</translation>
    </message>
    <message>
        <source>Rete&amp;ntion:</source>
        <translation>保留时长(&amp;N)：</translation>
    </message>
    <message>
        <source>Maximum si&amp;ze:</source>
        <translation>大小上限(&amp;Z)：</translation>
    </message>
    <message>
        <source>The limits apply to each deployment. Lowering a limit deletes older history.</source>
        <translation>上限按每个部署分别计算。调低上限会删除较早的历史。</translation>
    </message>
    <message>
        <source>keys/s</source>
        <translation>键/秒</translation>
    </message>
    <message>
        <source>Adapt to server load</source>
        <translation>随服务器负载自动调整</translation>
    </message>
    <message>
        <source>locks</source>
        <translation>个锁</translation>
    </message>
    <message>
        <source>The settings file has errors.</source>
        <translation>设置文件中有错误。</translation>
    </message>
    <message>
        <source>Load and safety</source>
        <translation>负载与安全</translation>
    </message>
    <message>
        <source>Load &amp;budget:</source>
        <translation>负载预算(&amp;B)：</translation>
    </message>
    <message>
        <source>&amp;Safety limit:</source>
        <translation>安全上限(&amp;S)：</translation>
    </message>
    <message>
        <source>The safety limit is still %1 because another line in %2 overrides this setting.</source>
        <translation>安全上限仍为 %1，因为 %2 中的另一行配置覆盖了此设置。</translation>
    </message>
    <message>
        <source>&amp;Record history for open deployments</source>
        <translation>为已打开的部署录制历史(&amp;R)</translation>
    </message>
    <message>
        <source>Language changes take effect after you restart Lockscope.</source>
        <translation>更改语言后，重启 Lockscope 即可生效。</translation>
    </message>
    <message>
        <source>The maximum rate at which Lockscope reads keys from each deployment during scans and verification.</source>
        <translation>扫描和校验时读取键的最大速率（按每个部署计算）。</translation>
    </message>
    <message>
        <source>No limit</source>
        <translation>不限制</translation>
    </message>
    <message>
        <source>The most locks that one action can force-release, in the window and in lockscope-cli. Without a limit here, lockscope-cli allows %1.</source>
        <translation>一次操作最多可强制释放的锁数，同时适用于窗口和 lockscope-cli。此处不限制时，lockscope-cli 的上限为 %1 个。</translation>
    </message>
</context>
<context>
    <name>lockscope::Presentation</name>
    <message>
        <source>hidden</source>
        <translation>已隐藏</translation>
    </message>
    <message>
        <source>server %1</source>
        <translation>服务器 %1</translation>
    </message>
</context>
<context>
    <name>lockscope::PresentationSwitch</name>
    <message>
        <source>Tokens and hosts are hidden until you press F8 again.</source>
        <translation>令牌和主机已隐藏，直到您再次按 F8。</translation>
    </message>
    <message>
        <source>An error message is hidden too, because it may name a host.</source>
        <translation>另有一条错误消息也已隐藏，因为其中可能包含主机名。</translation>
    </message>
    <message>
        <source>The running trace was stopped.</source>
        <translation>正在运行的追踪已停止。</translation>
    </message>
</context>
<context>
    <name>lockscope::PresentedAlert</name>
    <message>
        <source>Locks are visible again</source>
        <translation>锁已恢复可见</translation>
    </message>
    <message>
        <source>Lock state is unknown</source>
        <translation>锁状态未知</translation>
    </message>
    <message>
        <source>%1 matches the rule %2</source>
        <translation>%1 匹配规则 %2</translation>
    </message>
    <message>
        <source>Rule %1</source>
        <translation>规则 %1</translation>
    </message>
    <message>
        <source>Holders, servers and commands are hidden in presentation mode.</source>
        <translation>投屏模式下隐藏持有者、服务器和命令。</translation>
    </message>
</context>
<context>
    <name>lockscope::ProblemControl</name>
    <message>
        <source>Export incident</source>
        <translation>导出事故报告</translation>
    </message>
    <message>
        <source>HTML, Markdown or JSON (*.html *.md *.json)</source>
        <translation>HTML、Markdown 或 JSON (*.html *.md *.json)</translation>
    </message>
    <message>
        <source>The incident was saved as %1.</source>
        <translation>故障报告已保存为 %1。</translation>
    </message>
    <message>
        <source>The saved file does not include the history of manual actions: %1</source>
        <translation>保存的文件不包含人工操作记录：%1</translation>
    </message>
    <message>
        <source>This is a demo with simulated clients: click Release beside the deadlock, or search for monthly-report.</source>
        <translation>这是使用模拟客户端的演示：可点击死锁旁的“释放”，或搜索 monthly-report。</translation>
    </message>
</context>
<context>
    <name>lockscope::ProblemLine</name>
    <message numerus="yes">
        <source>%Ln leads</source>
        <translation>
            <numerusform>%Ln 条线索</numerusform>
        </translation>
    </message>
    <message>
        <source>Collapse</source>
        <translation>折叠</translation>
    </message>
    <message>
        <source>Expand</source>
        <translation>展开</translation>
    </message>
    <message>
        <source>Test this lock</source>
        <translation>测试此锁</translation>
    </message>
</context>
<context>
    <name>lockscope::ProblemList</name>
    <message>
        <source>Problems and leads</source>
        <translation>问题和线索</translation>
    </message>
</context>
<context>
    <name>lockscope::ProblemPanel</name>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Some checks are missing; see the tooltip.</source>
        <translation>部分检查未完成，详见工具提示。</translation>
    </message>
</context>
<context>
    <name>lockscope::RatePlot</name>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
</context>
<context>
    <name>lockscope::Recipes</name>
    <message>
        <source>Deletes the key if it still holds this token. The holder detects the loss at its next renewal.</source>
        <translation>如果键仍保存此令牌，则删除该键。持有者会在下次续期时发现锁已丢失。</translation>
    </message>
    <message>
        <source>Closes one client connection by ID and address. The lock remains until it expires. The client may reconnect immediately and continue as the holder.</source>
        <translation>按 ID 和地址关闭一个客户端连接。锁会保留到过期为止。客户端可能立即重新连接并继续持有该锁。</translation>
    </message>
    <message>
        <source>The value is a reader count or an exclusive marker, so it cannot be replaced with a token.</source>
        <translation>该值是读者计数或独占标记，因此不能替换为令牌。</translation>
    </message>
    <message>
        <source>A latch is a counter that clients wait on. It has no holder, TTL or token.</source>
        <translation>闭锁是供客户端等待的计数器，没有持有者、TTL 或令牌。</translation>
    </message>
    <message>
        <source>Returns this permit to the free pool and notifies waiters of the new count, as Redisson does. Other permits are kept.</source>
        <translation>将此许可归还到空闲池，并像 Redisson 那样将新的数量通知等待者。其他许可保持不变。</translation>
    </message>
    <message>
        <source>The key stores only the number of free permits. It has no holders, TTL or token.</source>
        <translation>该键只保存空闲许可的数量，没有持有者、TTL 或令牌。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token, so that the same task can be queued again. The task itself is not affected.</source>
        <translation>如果键仍保存此令牌，则删除该键，使同一任务可以再次入队。任务本身不受影响。</translation>
    </message>
    <message>
        <source>Deletes the fields `lock` and `pid` if this process still holds the session. The session data is kept, and the next request acquires the lock.</source>
        <translation>若此进程仍持有会话，则删除字段 `lock` 和 `pid`。会话数据保持不变，下一个请求将获取锁。</translation>
    </message>
    <message>
        <source>Deletes the key if it still contains this record. Unlike `atlantis unlock`, this does not discard the saved plan.</source>
        <translation>若键仍包含此记录，则将其删除。与 `atlantis unlock` 不同，这不会丢弃已保存的计划。</translation>
    </message>
    <message>
        <source>Deletes the fields `lockOwner` and `lockUntil` if this token still holds the lock. The cached value is kept.</source>
        <translation>若此令牌仍持有锁，则删除字段 `lockOwner` 和 `lockUntil`。缓存的值保持不变。</translation>
    </message>
    <message>
        <source>Removes this reader and keeps the others. A waiting writer detects the change on its next attempt. The removed reader detects the loss at its next renewal.</source>
        <translation>移除此读者并保留其他读者。等待中的写者会在下次尝试时发现变更。被移除的读者会在下次续期时发现锁已丢失。</translation>
    </message>
    <message>
        <source>Removes this holder and keeps the others. Waiters detect the change on their next attempt. The removed holder detects the loss at its next renewal.</source>
        <translation>移除此持有者并保留其他持有者。等待者会在下次尝试时发现变更。被移除的持有者会在下次续期时发现锁已丢失。</translation>
    </message>
    <message>
        <source>Sets a TTL if the lock is still held with this token and has no TTL. The lock then expires automatically.</source>
        <translation>如果锁的令牌未变且没有 TTL，则为其设置 TTL。之后锁会自动过期。</translation>
    </message>
    <message>
        <source>Removes this holder and all its permits, and keeps the other holders. Waiters detect the change on their next attempt. The removed holder detects the loss at its next renewal.</source>
        <translation>移除此持有者及其所有许可，并保留其他持有者。等待者会在下次尝试时发现变更。被移除的持有者会在下次续期时发现许可已丢失。</translation>
    </message>
    <message>
        <source>Taking over a read lock would block only writers, and other readers could still acquire the lock. Take over the write lock instead.</source>
        <translation>接管读锁只能阻止写者，其他读者仍可获取该锁。请改为接管写锁。</translation>
    </message>
    <message>
        <source>The lock is a single field in a hash that also stores task results. The field has no TTL, and Huey never checks its value.</source>
        <translation>该锁是哈希中的一个字段，此哈希还保存任务结果。该字段没有 TTL，Huey 也从不检查其值。</translation>
    </message>
    <message>
        <source>By default, waiters block indefinitely until the lock is released. They are not woken when the lock expires.</source>
        <translation>默认情况下，等待者会一直阻塞到锁被释放。锁过期时不会唤醒它们。</translation>
    </message>
    <message>
        <source>Returns this token to the list of free tokens, as the gem does, so that a waiter can acquire it. The other holders are not affected.</source>
        <translation>像该 gem 那样将此令牌归还到空闲令牌列表，供等待者获取。其他持有者不受影响。</translation>
    </message>
    <message>
        <source>Shortens the TTL if the lock is still held with this token. This action never extends the TTL. If the holder renews the lock, the TTL is reset to its full value.</source>
        <translation>如果锁的令牌未变，则缩短 TTL。此操作不会延长 TTL。如果持有者续期，TTL 会恢复为完整时长。</translation>
    </message>
    <message>
        <source>Opens the latch if its count has not changed. Like the final countDown() call, this deletes the key and notifies all waiters. The waiters then proceed, even though the work they were waiting for has not finished.</source>
        <translation>如果计数未改变，则打开闭锁。与最后一次 countDown() 调用一样，这会删除该键并通知所有等待者。即使所等待的工作尚未完成，等待者也会继续执行。</translation>
    </message>
    <message>
        <source>Deletes the lock and its auxiliary keys if the lock still has this token, and wakes waiters as declared in the families file.</source>
        <translation>如果锁仍保存此令牌，则删除锁及其辅助键，并按锁组件定义文件中的声明唤醒等待者。</translation>
    </message>
    <message>
        <source>Deletes the lock&apos;s field if it still contains this token, and wakes waiters as declared in the families file. The other fields of the hash are kept.</source>
        <translation>若锁的字段仍包含此令牌，则删除该字段，并按锁组件定义文件中的声明唤醒等待者。哈希的其他字段保持不变。</translation>
    </message>
    <message>
        <source>Removes this holder if it is still present, and wakes waiters as declared in the families file. When no holder remains, the lock and its auxiliary keys are deleted.</source>
        <translation>如果此持有者仍存在，则将其移除，并按锁组件定义文件中的声明唤醒等待者。不再有持有者时，删除锁及其辅助键。</translation>
    </message>
    <message>
        <source>Deletes the hash if it still belongs to this holder and contains only lock details. If the hash also contains other data, only the holder&apos;s field is deleted.</source>
        <translation>如果哈希仍属于此持有者且只包含锁信息，则删除该哈希。如果哈希还包含其他数据，则只删除持有者字段。</translation>
    </message>
    <message>
        <source>Deletes the lock and its expiry key if the lock still has this token. In a cluster, the expiry key is deleted only if both keys are in the same slot.</source>
        <translation>如果锁仍保存此令牌，则删除锁及其过期时间键。在集群中，只有两个键位于同一槽位时才会删除过期时间键。</translation>
    </message>
    <message>
        <source>Removes the writer or one reader if the value has not changed. Other readers keep the lock. Lockscope cannot determine which client was removed.</source>
        <translation>如果值未改变，则移除写者或一个读者。其他读者继续持有锁。Lockscope 无法确定移除的是哪个客户端。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token.</source>
        <translation>如果键仍保存此令牌，则删除该键。</translation>
    </message>
    <message>
        <source>Removes this holder if it is still present. All other elements are kept.</source>
        <translation>若此持有者仍存在，则将其移除。其他元素保持不变。</translation>
    </message>
    <message>
        <source>Deletes the key if it is still empty. The library writes no token, so a change of holder cannot be detected.</source>
        <translation>如果键仍为空，则删除该键。该锁组件不写入令牌，因此无法检测持有者是否变更。</translation>
    </message>
    <message>
        <source>Deletes the fields `lock` and `hostname` if this host still holds the lock. The neural network is kept.</source>
        <translation>如果此主机仍持有锁，则删除字段 `lock` 和 `hostname`。神经网络数据会保留。</translation>
    </message>
    <message>
        <source>Removes this lock&apos;s field and keeps the task results. Tasks that could not acquire the lock have already failed and are not resumed.</source>
        <translation>移除此锁的字段并保留任务结果。未能获取该锁的任务已经失败，不会恢复执行。</translation>
    </message>
    <message>
        <source>This lock has no TTL by design: its expiry time is stored in a separate key. Use the &apos;Shorten the TTL&apos; action instead.</source>
        <translation>此锁在设计上就没有 TTL，其过期时间保存在另一个键中。请改用“缩短 TTL”操作。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token, and pushes an element to the signal list to wake a waiter. In a cluster, the waiter is woken only if the lock and the list are in the same slot.</source>
        <translation>如果键仍保存此令牌，则删除该键，并向信号列表推入一个元素以唤醒一个等待者。在集群中，只有锁和该列表位于同一槽位时才会唤醒等待者。</translation>
    </message>
    <message>
        <source>The key already stores a separate expiry time for each holder.</source>
        <translation>该键已为每个持有者分别保存了过期时间。</translation>
    </message>
    <message>
        <source>Adds one permit if the number of free permits has not changed, and notifies waiters of the new count, as Redisson does. Lockscope cannot tell which client holds the permit. If that client returns the permit later, the semaphore will have one permit too many.</source>
        <translation>如果空闲许可数未变，则增加一个许可，并像 Redisson 那样将新的数量通知等待者。Lockscope 无法确定许可由哪个客户端持有。如果该客户端之后归还许可，信号量将多出一个许可。</translation>
    </message>
    <message>
        <source>Replaces the holder&apos;s token with yours, so that no other client can acquire the lock while you investigate. The lock expires after the specified time, unless you hand it back earlier. The original holder keeps running and does not detect the change until it tries to renew or release the lock.</source>
        <translation>用您的令牌替换持有者的令牌，使其他客户端在您排查期间无法获取该锁。除非提前交还，否则锁会在指定时间后过期。原持有者会继续运行，直到尝试续期或释放时才会发现变化。</translation>
    </message>
    <message>
        <source>Restores the previous token and the remaining TTL if the lock still has your token. If the original holder has already detected that it lost the lock, it will stop renewing, and the lock will expire.</source>
        <translation>如果锁的令牌仍是您的令牌，则恢复原令牌及剩余 TTL。如果原持有者已发现锁丢失，就不会再续期，锁将随后过期。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token. The job may already have finished, because lockAtLeastFor can keep the lock held after the job ends. If the job is still running, it is not notified, and a second instance of the job may start.</source>
        <translation>如果键仍保存此令牌，则删除该键。作业可能已经完成，因为 lockAtLeastFor 可使锁在作业结束后继续保留。如果作业仍在运行，它不会收到通知，该作业的第二个实例可能会启动。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token. The lock may reappear within 6 s, because the holder recreates the key at its next renewal.</source>
        <translation>如果键仍保存此令牌，则删除该键。锁可能在 6 秒内重新出现，因为持有者会在下次续期时重新创建该键。</translation>
    </message>
    <message>
        <source>Deletes the key if its value is unchanged. For a semaphore, this releases the permits of all holders.</source>
        <translation>如果键的值未变，则删除该键。对于信号量，这会释放所有持有者的许可。</translation>
    </message>
    <message>
        <source>Deletes the field `index` if it still holds this number. Waiting clients are not notified; they retry when the original TTL elapses.</source>
        <translation>如果字段 `index` 的值仍是该编号，则删除该字段。等待中的客户端不会收到通知，会在原 TTL 到期时重试。</translation>
    </message>
    <message>
        <source>An expiry time cannot be set, because only the application knows the lease length. The key only records when each holder acquired or renewed its permit.</source>
        <translation>无法设置过期时间，因为只有应用程序知道租约时长。该键只保存各持有者获取或续期许可的时间。</translation>
    </message>
    <message>
        <source>There is no TTL to change, because this lock has only queued waiters and no holder.</source>
        <translation>此锁没有持有者，只有排队中的等待者，因此没有可更改的 TTL。</translation>
    </message>
    <message>
        <source>Removes and notifies the first waiter in the queue (or all waiters, if you skip the token check). Waiters that are still running rejoin the queue. Nothing is changed if a client has acquired the lock in the meantime.</source>
        <translation>将第一个等待者移出队列并向其发送通知。如果跳过令牌校验，则移出并通知所有等待者。仍在运行的等待者会重新排队。如果在此期间已有客户端获取该锁，则不做任何更改。</translation>
    </message>
    <message>
        <source>Releasing a read lock removes that reader, regardless of its reentrancy count. Releasing the write lock also removes any read locks held by the same thread. If no holders remain, Lockscope deletes the lock and wakes waiters, as Redisson does. The holder keeps running, and its unlock() will fail.</source>
        <translation>释放读锁时，无论重入多少次都会移除该读者。释放写锁时，还会移除同一线程持有的所有读锁。如果不再有持有者，Lockscope 会像 Redisson 那样删除锁并唤醒等待者。持有者会继续运行，但其 unlock() 将失败。</translation>
    </message>
    <message>
        <source>This key must not have a TTL, because it stores the tokens that are in use. If the semaphore expired, it would be recreated while clients still held those tokens.</source>
        <translation>该键保存正在使用的令牌，因此不能设置 TTL。如果信号量过期，它会在客户端仍持有这些令牌时被重建。</translation>
    </message>
    <message>
        <source>Lockscope can release this lock, but cannot change its TTL or holder because the lock library is unknown.</source>
        <translation>Lockscope 可以释放此锁，但由于锁组件未知，无法更改其 TTL 或持有者。</translation>
    </message>
    <message>
        <source>This lock&apos;s value is its expiry time. Other clients would misread your token as a timestamp and might then acquire the lock.</source>
        <translation>此锁的值就是其过期时间。其他客户端会把您的令牌误读为时间戳，从而可能获取该锁。</translation>
    </message>
    <message>
        <source>A lock from a declared family can be modified only if its token is stored in a string key. Other locks can be released but not modified.</source>
        <translation>在自定义锁组件中，只有字符串类型的锁（值为令牌）可以修改。其他锁只能释放，不能修改。</translation>
    </message>
    <message>
        <source>Deletes the job&apos;s lock if it still has this token. Bull checks for stalled jobs every 30 s and requeues this job within two checks. If the worker is still running, the job runs twice.</source>
        <translation>如果作业的锁仍保存此令牌，则删除该锁。Bull 每 30 秒检查一次停滞作业，最迟会在第二次检查时将该作业重新入队。如果工作进程仍在运行，该作业会运行两次。</translation>
    </message>
    <message>
        <source>Deletes the lock and empties its queue if the holder has not changed. The library does the same when it releases a lock by name. Waiters rejoin the queue automatically, possibly in a different order.</source>
        <translation>如果持有者未变，则删除锁并清空其队列，与该锁组件按名称释放锁的做法相同。等待者会自动重新排队，但顺序可能改变。</translation>
    </message>
    <message>
        <source>Unlocks one value in the group if its holder has not changed, and wakes the waiters as Redisson does. The rest of the group remains locked.</source>
        <translation>解锁组中的一个值（前提是其持有者未变），并像 Redisson 那样唤醒等待者。组中的其他值保持锁定。</translation>
    </message>
    <message>
        <source>This lock cannot be taken over. Every 600 s, the sidekiq-unique-jobs gem removes any lock that has no matching job.</source>
        <translation>无法接管此锁，因为 sidekiq-unique-jobs 每 600 秒清除一次没有对应作业的锁。</translation>
    </message>
    <message>
        <source>Removes this job from the lock. If no other job holds the lock, the lock&apos;s digest, description and index entries are also deleted. With version 8 of the gem, this action also wakes a waiting job. The removed job keeps running.</source>
        <translation>从锁中移除此作业。如果没有其他作业持有该锁，还会删除锁的摘要、描述和索引条目。使用该 gem 的第 8 版时，还会唤醒一个等待中的作业。被移除的作业会继续运行。</translation>
    </message>
    <message>
        <source>Removes this token and the exclusive marker. Other readers keep the lock, and the key&apos;s TTL is set to the longest remaining TTL among those readers. Waiters detect the change on their next attempt.</source>
        <translation>移除此令牌和独占标记。其他读者继续持有锁，键的 TTL 将设为这些读者中最长的剩余 TTL。等待者会在下次尝试时发现变更。</translation>
    </message>
    <message>
        <source>Deletes the lock if it still has this holder, regardless of the reentrancy count. Removes dead waiters (timed out or no longer subscribed) from the head of a fair lock&apos;s queue, and wakes the next waiter. The fencing counter is kept. The holder keeps running, and its unlock() will fail.</source>
        <translation>如果锁仍属于此持有者，则删除该锁，不论重入次数。从公平锁的队首移除失效的等待者（已超时或不再订阅），并唤醒下一个等待者。防护计数器会保留。持有者继续运行，其 unlock() 将失败。</translation>
    </message>
    <message>
        <source>Changes the TTL if the key still holds this token. An expiry does not wake PUB_SUB_LOCK waiters: they retry only after expireAfter (60 s by default). To wake them at once, release the lock instead.</source>
        <translation>如果键仍包含此令牌，则更改 TTL。过期不会唤醒 PUB_SUB_LOCK 等待者：它们只会在 expireAfter（默认 60 秒）之后重试。要立即唤醒它们，请改为释放该锁。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token. With RedLock.net, the lock may reappear: the holder renews it halfway through the TTL, and recreates the key if it is missing. pottery uses the same format but does not recreate the key.</source>
        <translation>如果键仍包含此令牌，则删除该键。使用 RedLock.net 时，锁可能再次出现：持有者在 TTL 过半时续期，并在键不存在时重新创建。pottery 的格式相同，但不会重新创建该键。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token, and wakes any sleeping waiters.</source>
        <translation>如果键仍持有此令牌，则删除该键，并唤醒休眠中的等待者。</translation>
    </message>
    <message>
        <source>Deletes the key and its sibling keys if they still hold this token. Once a majority of the keys are deleted, the holder&apos;s Go context is canceled immediately. In a cluster, each key is released by a script of its own.</source>
        <translation>如果该键及其同组键仍保存此令牌，则将它们删除。多数键被删除后，持有者的 Go context 会立即取消。在集群中，每个键由单独的脚本释放。</translation>
    </message>
    <message>
        <source>Deletes the key if it still holds this token, and publishes the key name on the lock registry&apos;s channel to wake waiters. If the key name contains several colons, Lockscope cannot determine the registry name and notifies every possible channel. The holder keeps running, and learns of the loss only when it unlocks. Other threads of the holder&apos;s process wait inside the JVM and stay blocked until the holder unlocks, so restart that process if the holder hangs.</source>
        <translation>如果键仍包含此令牌，则删除该键，并在锁注册表的频道上发布键名以唤醒等待者。如果键名包含多个冒号，Lockscope 无法确定注册表名称，会通知所有可能的频道。持有者继续运行，直到解锁时才会发现锁已丢失。持有者进程中的其他线程在 JVM 内部等待，在持有者解锁前会一直阻塞，因此如果持有者已挂起，请重启该进程。</translation>
    </message>
</context>
<context>
    <name>lockscope::Recording</name>
    <message>
        <source>server %1</source>
        <translation>服务器 %1</translation>
    </message>
    <message>
        <source>nothing was recorded at that time</source>
        <translation>该时间点没有录制数据</translation>
    </message>
    <message>
        <source>another program</source>
        <translation>另一个程序</translation>
    </message>
    <message>
        <source>the recording %1 cannot be opened: %2</source>
        <translation>无法打开录制文件 %1：%2</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>到 %1 为止</translation>
    </message>
    <message>
        <source>at that time</source>
        <translation>在那段时间</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已到期</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>已淘汰</translation>
    </message>
    <message>
        <source>still held</source>
        <translation>仍被持有</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>there is no file %1 in %2</source>
        <translation>%2 中没有文件 %1</translation>
    </message>
    <message>
        <source>force-released</source>
        <translation>被强制释放</translation>
    </message>
    <message>
        <source>passed to another holder</source>
        <translation>已转交给其他持有者</translation>
    </message>
    <message>
        <source>released, or %1</source>
        <translation>已释放，或%1</translation>
    </message>
    <message>
        <source>the key %1</source>
        <translation>键 %1</translation>
    </message>
    <message>
        <source>keys that match %1</source>
        <translation>匹配 %1 的键</translation>
    </message>
    <message>
        <source>locks of %1</source>
        <translation>%1 的锁</translation>
    </message>
    <message>
        <source>database %1</source>
        <translation>数据库 %1</translation>
    </message>
    <message>
        <source>selected locks</source>
        <translation>所选的锁</translation>
    </message>
    <message>
        <source>the results cover the period %1</source>
        <translation>结果涵盖的时间段：%1</translation>
    </message>
    <message>
        <source>%1 is not a recording</source>
        <translation>%1 不是录制文件</translation>
    </message>
    <message>
        <source>%1 was written by a newer version of Lockscope</source>
        <translation>%1 由更高版本的 Lockscope 写入</translation>
    </message>
    <message>
        <source>the file was deleted</source>
        <translation>文件已被删除</translation>
    </message>
    <message>
        <source>other locks are not shown because this export contains only %1</source>
        <translation>未显示其他锁，因为此导出文件只包含%1</translation>
    </message>
    <message>
        <source>other locks are not shown because the recorder watched only %1</source>
        <translation>未显示其他锁，因为录制器只监视了%1</translation>
    </message>
    <message>
        <source>a recording keeps only the first %1 bytes of a key</source>
        <translation>录制文件只保留键名的前 %1 个字节</translation>
    </message>
    <message>
        <source>the file was truncated</source>
        <translation>文件已被截断</translation>
    </message>
    <message>
        <source>briefly held locks may not be listed: the server sent no change notifications, so the recorder used polling</source>
        <translation>短暂持有的锁可能未列出：服务器未发送变更通知，因此录制器使用了轮询</translation>
    </message>
    <message>
        <source>some locks may not be listed: the recorder had not finished reading all keys at that time</source>
        <translation>部分锁可能未列出：当时录制器尚未读完所有键</translation>
    </message>
    <message>
        <source>no locks were recorded for that holder</source>
        <translation>没有该持有者的持锁记录</translation>
    </message>
    <message>
        <source>%1 is already writing to this recording: %2</source>
        <translation>%1 正在写入此录制文件：%2</translation>
    </message>
    <message>
        <source>force-released by %1: &quot;%2&quot;</source>
        <translation>被 %1 强制释放：“%2”</translation>
    </message>
    <message>
        <source>%1 replaced %2 as master at %3</source>
        <translation>%1 于 %3 接替 %2 成为主节点</translation>
    </message>
    <message>
        <source>unknown: no recorder was running (%1)</source>
        <translation>未知：没有录制器在运行（%1）</translation>
    </message>
    <message>
        <source>unknown: changes could not be received from the server (%1)</source>
        <translation>未知：录制器无法从服务器接收变更（%1）</translation>
    </message>
    <message>
        <source>unknown: the recording could not be written (%1)</source>
        <translation>未知：无法写入录制文件（%1）</translation>
    </message>
    <message>
        <source>briefly held locks may not be listed: the event buffer overflowed (%1)</source>
        <translation>短暂持有的锁可能未列出：事件缓冲区溢出（%1）</translation>
    </message>
    <message>
        <source>unknown: the recorded data is corrupt (%1)</source>
        <translation>未知：录制的数据已损坏（%1）</translation>
    </message>
    <message>
        <source>some locks may not be listed because the recorder lacked permission to read some keys: %1</source>
        <translation>部分锁可能未列出，因为录制器无权读取部分键：%1</translation>
    </message>
    <message>
        <source>recording file %1: %2</source>
        <translation>录制文件 %1：%2</translation>
    </message>
    <message>
        <source>lost on the server</source>
        <translation>在服务器端丢失</translation>
    </message>
    <message>
        <source>other holders are not shown because they were not selected for this export</source>
        <translation>此导出文件仅包含选定的持有者，因此不显示其他持有者</translation>
    </message>
    <message>
        <source>recording stopped because the size limit is too small for the number of locks. Increase the limit</source>
        <translation>大小上限不足以容纳这么多锁，录制已停止。请提高上限</translation>
    </message>
    <message>
        <source>two holders overlapped %1: first %2, then %3</source>
        <translation>两个持有者的持锁时间重叠（%1）：先是 %2，然后是 %3</translation>
    </message>
    <message>
        <source>some locks (at least %1) disappeared before their holder could be identified</source>
        <translation>部分锁（至少 %1 个）在识别出持有者之前就已消失</translation>
    </message>
    <message>
        <source>taken over by %1 (announced): &quot;%2&quot;</source>
        <translation>由 %1 接管（据通告）：“%2”</translation>
    </message>
    <message>
        <source>force-released by %1 (announced): &quot;%2&quot;</source>
        <translation>由 %1 强制释放（据通告）：“%2”</translation>
    </message>
    <message>
        <source>the recorder has been unable to save its files since %1, so later holds, incidents and actions may be missing. Check the recorder&apos;s disk space and log</source>
        <translation>录制器自 %1 起无法保存文件，因此此后的持有、故障和操作可能缺失。请检查录制器的磁盘空间和日志</translation>
    </message>
    <message>
        <source>some actions of operators may be missing: the recorder dropped announcements that were malformed, too large or too numerous, most recently at %1</source>
        <translation>部分运维人员的操作可能缺失：录制器丢弃了格式错误、过大或过多的通告，最近一次在 %1</translation>
    </message>
    <message>
        <source>the recording covers only database %1</source>
        <translation>录制内容仅涵盖数据库 %1</translation>
    </message>
</context>
<context>
    <name>lockscope::RecordingSign</name>
    <message>
        <source>Not recorded</source>
        <translation>未录制</translation>
    </message>
    <message>
        <source>Recorded elsewhere</source>
        <translation>由别处录制</translation>
    </message>
    <message>
        <source>&amp;Record this connection</source>
        <translation>录制此连接(&amp;R)</translation>
    </message>
    <message>
        <source>Recording failed</source>
        <translation>录制失败</translation>
    </message>
    <message>
        <source>&amp;Copy file path</source>
        <translation>复制文件路径(&amp;C)</translation>
    </message>
    <message>
        <source>Lock events are not being recorded. Click for recording options.</source>
        <translation>当前未录制锁事件。点击可查看录制选项。</translation>
    </message>
    <message>
        <source>Retention and other &amp;preferences…</source>
        <translation>保留时长及其他首选项(&amp;P)…</translation>
    </message>
    <message>
        <source>Another window or program is recording this connection. The history shown here comes from that recording.</source>
        <translation>另一个窗口或程序正在录制此连接。这里显示的历史来自该录制。</translation>
    </message>
    <message>
        <source>This window has been recording lock events since %1.</source>
        <translation>此窗口自 %1 起一直在录制锁事件。</translation>
    </message>
    <message>
        <source>Lock events are not being saved. Lockscope is retrying automatically.</source>
        <translation>当前无法保存锁事件。Lockscope 正在自动重试。</translation>
    </message>
    <message>
        <source>Shared recorder</source>
        <translation>共享录制器</translation>
    </message>
    <message>
        <source>History, incidents and alerts come from the recorder at %1.</source>
        <translation>历史、事故和告警来自位于 %1 的录制器。</translation>
    </message>
    <message>
        <source>Recorder unavailable</source>
        <translation>录制器不可用</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>录制</translation>
    </message>
</context>
<context>
    <name>lockscope::Redis</name>
    <message>
        <source>the URI has no host</source>
        <translation>URI 中没有主机</translation>
    </message>
    <message>
        <source>the option %1 has no value</source>
        <translation>选项 %1 没有值</translation>
    </message>
    <message>
        <source>master_link_status:down for %1 s</source>
        <translation>master_link_status:down 已持续 %1 秒</translation>
    </message>
    <message>
        <source>the redis-cli command has an unknown option</source>
        <translation>redis-cli 命令中含有未知选项</translation>
    </message>
    <message>
        <source>the last option of the redis-cli command has no value</source>
        <translation>redis-cli 命令的最后一个选项缺少值</translation>
    </message>
    <message>
        <source>the URI has no scheme; use redis://HOST:PORT</source>
        <translation>URI 缺少协议前缀；请使用 redis://HOST:PORT</translation>
    </message>
    <message>
        <source>the URI scheme must be redis, rediss, unix, redis-sentinel, redis-cluster or sandbox</source>
        <translation>URI 的协议必须是 redis、rediss、unix、redis-sentinel、redis-cluster 或 sandbox</translation>
    </message>
    <message>
        <source>a Unix socket path must be absolute: unix:///run/redis.sock</source>
        <translation>Unix 套接字的路径必须是绝对路径：unix:///run/redis.sock</translation>
    </message>
    <message>
        <source>the URI has several hosts: use redis-cluster://HOST,HOST for a cluster, or redis-sentinel://HOST,HOST?master=NAME for Sentinel</source>
        <translation>URI 包含多个主机：集群请使用 redis-cluster://HOST,HOST，Sentinel 请使用 redis-sentinel://HOST,HOST?master=NAME</translation>
    </message>
    <message>
        <source>the text in brackets must be an IPv6 address</source>
        <translation>方括号中必须是 IPv6 地址</translation>
    </message>
    <message>
        <source>the address has more than one colon; enclose an IPv6 address in brackets</source>
        <translation>地址中有多个冒号；IPv6 地址应写在方括号中</translation>
    </message>
    <message>
        <source>the host name contains an invalid character</source>
        <translation>主机名包含无效字符</translation>
    </message>
    <message>
        <source>the URI has no Unix socket path</source>
        <translation>URI 中没有 Unix 套接字的路径</translation>
    </message>
    <message>
        <source>URI options must have the form NAME=VALUE</source>
        <translation>URI 选项的格式必须为 NAME=VALUE</translation>
    </message>
    <message>
        <source>the option %1 appears twice in the URI</source>
        <translation>选项 %1 在 URI 中出现了两次</translation>
    </message>
    <message>
        <source>%1 must be true or false</source>
        <translation>%1 必须为 true 或 false</translation>
    </message>
    <message>
        <source>Sentinel credentials require a Sentinel URI: redis-sentinel://HOST?master=NAME</source>
        <translation>Sentinel 凭据需要 Sentinel URI：redis-sentinel://HOST?master=NAME</translation>
    </message>
    <message>
        <source>a Sentinel URI requires the master name: ?master=NAME</source>
        <translation>Sentinel URI 需要指定主节点名称：?master=NAME</translation>
    </message>
    <message>
        <source>the certificate is not signed by a trusted authority</source>
        <translation>证书不是由受信任的机构签发的</translation>
    </message>
    <message>
        <source>the certificate was issued for a different host</source>
        <translation>证书是为其他主机签发的</translation>
    </message>
    <message>
        <source>the certificate has expired or is not yet valid</source>
        <translation>证书已过期，或尚未生效</translation>
    </message>
    <message>
        <source>the certificate was rejected</source>
        <translation>证书被拒绝</translation>
    </message>
    <message>
        <source>valid for %1</source>
        <translation>适用于 %1</translation>
    </message>
    <message>
        <source>ssh is not installed (Debian package: openssh-client)</source>
        <translation>未安装 ssh（Debian 软件包：openssh-client）</translation>
    </message>
    <message>
        <source>the SSH host cannot reach the server or does not allow forwarding (AllowTcpForwarding, PermitOpen)</source>
        <translation>SSH 主机无法访问服务器，或不允许端口转发（AllowTcpForwarding、PermitOpen）</translation>
    </message>
    <message>
        <source>the text contains no server address; use redis://HOST:PORT</source>
        <translation>文本中没有服务器地址；请使用 redis://HOST:PORT</translation>
    </message>
    <message>
        <source>the address is a variable: replace it with its value, such as redis://HOST:PORT</source>
        <translation>地址是一个变量：请将其替换为实际的值，例如 redis://HOST:PORT</translation>
    </message>
    <message>
        <source>it monitors %1</source>
        <translation>它监控 %1</translation>
    </message>
    <message>
        <source>details are unavailable because INFO is not permitted</source>
        <translation>没有 INFO 权限，无法获取详情</translation>
    </message>
    <message>
        <source>the cluster has no slots assigned yet</source>
        <translation>集群尚未分配任何槽位</translation>
    </message>
    <message>
        <source>Sentinel has no master named %1</source>
        <translation>Sentinel 上没有名为 %1 的主节点</translation>
    </message>
    <message>
        <source>no server was specified</source>
        <translation>未指定服务器</translation>
    </message>
    <message>
        <source>the redis-cli command contains a shell variable. Replace the variable with its value, or omit the password and enter it when prompted</source>
        <translation>redis-cli 命令包含 shell 变量。请将变量替换为其值，或省略密码并在提示时输入</translation>
    </message>
    <message>
        <source>the database must be a non-negative integer</source>
        <translation>数据库编号必须是非负整数</translation>
    </message>
    <message>
        <source>the &apos;scan&apos; option must be &apos;master&apos; or &apos;replica&apos;</source>
        <translation>“scan”选项必须为“master”或“replica”</translation>
    </message>
    <message>
        <source>the &apos;follow&apos; option must be &apos;yes&apos; or &apos;no&apos;</source>
        <translation>“follow”选项必须为“yes”或“no”</translation>
    </message>
    <message>
        <source>the &apos;ssl&apos; option must be &apos;true&apos; or &apos;false&apos;</source>
        <translation>“ssl”选项必须为“true”或“false”</translation>
    </message>
    <message>
        <source>the &apos;masters&apos; option must be a number from 1 to %1</source>
        <translation>“masters”选项必须是 1 到 %1 的数字</translation>
    </message>
    <message>
        <source>the &apos;workload&apos; option must be &apos;demo&apos; or &apos;none&apos;</source>
        <translation>“workload”选项必须为“demo”或“none”</translation>
    </message>
    <message>
        <source>the sandbox supports only the &apos;masters&apos; and &apos;workload&apos; options</source>
        <translation>沙箱只支持“masters”和“workload”选项</translation>
    </message>
    <message>
        <source>Redis Cluster does not use Sentinels. To connect through Sentinel, use redis-sentinel://HOST?master=NAME</source>
        <translation>Redis 集群不使用 Sentinel。要通过 Sentinel 连接，请使用 redis-sentinel://HOST?master=NAME</translation>
    </message>
    <message>
        <source>TLS options require the rediss:// scheme</source>
        <translation>TLS 选项需要 rediss:// 协议</translation>
    </message>
    <message>
        <source>the &apos;cert&apos; and &apos;key&apos; options must be used together</source>
        <translation>“cert”和“key”选项必须同时使用</translation>
    </message>
    <message>
        <source>the &apos;ssh&apos; option must be [USER@]HOST[:PORT], where HOST is a name, an address, or an alias from your SSH configuration</source>
        <translation>“ssh”选项的格式必须为 [USER@]HOST[:PORT]，其中 HOST 是名称、地址或 SSH 配置中的别名</translation>
    </message>
    <message>
        <source>%1 is specified twice; the masters in a quorum must all be different</source>
        <translation>%1 被指定了两次；Redlock 节点组中的主节点不能重复</translation>
    </message>
    <message>
        <source>%1 must be &apos;required&apos; or &apos;none&apos; (&apos;none&apos; is equivalent to insecure=true)</source>
        <translation>%1 必须为“required”或“none”（“none”等同于 insecure=true）</translation>
    </message>
    <message>
        <source>the &apos;ssh&apos; and &apos;kube&apos; options cannot be used together</source>
        <translation>不能同时使用“ssh”和“kube”选项</translation>
    </message>
    <message>
        <source>the output of kubectl is too large</source>
        <translation>kubectl 的输出过大</translation>
    </message>
    <message>
        <source>%1 exited</source>
        <translation>%1 已退出</translation>
    </message>
    <message>
        <source>a Kubernetes permission is missing: %1</source>
        <translation>缺少 Kubernetes 权限：%1</translation>
    </message>
    <message>
        <source>kubectl is not installed, or is not in $PATH</source>
        <translation>未安装 kubectl，或它不在 $PATH 中</translation>
    </message>
    <message>
        <source>no running pod matches %1 in the namespace %2</source>
        <translation>命名空间 %2 中与 %1 匹配的 Pod 不存在或均未运行</translation>
    </message>
    <message>
        <source>the namespace %1 has no service named %2</source>
        <translation>命名空间 %1 中没有名为 %2 的服务</translation>
    </message>
    <message>
        <source>the service %1 has no port %2</source>
        <translation>服务 %1 没有端口 %2</translation>
    </message>
    <message>
        <source>a Kubernetes target must be [CONTEXT/]NAMESPACE/TARGET, where TARGET is a pod name, svc/NAME, sts/NAME or deploy/NAME</source>
        <translation>Kubernetes 目标的格式必须是 [CONTEXT/]NAMESPACE/TARGET，其中 TARGET 是 Pod 名称、svc/NAME、sts/NAME 或 deploy/NAME</translation>
    </message>
    <message>
        <source>%1 was terminated by a signal</source>
        <translation>%1 被信号终止</translation>
    </message>
    <message>
        <source>kubectl timed out</source>
        <translation>kubectl 超时</translation>
    </message>
    <message>
        <source>nothing listens on port %1 in the pod</source>
        <translation>Pod 中没有程序监听端口 %1</translation>
    </message>
    <message>
        <source>the service %1 selects no pods. Specify a pod as the target, and put the service&apos;s address in the URI</source>
        <translation>服务 %1 未匹配到任何 Pod。请指定一个 Pod 作为目标，并在 URI 中填写该服务的地址</translation>
    </message>
    <message>
        <source>the URI contains an option that is not supported for this scheme</source>
        <translation>URI 中含有此协议不支持的选项</translation>
    </message>
    <message>
        <source>you are not logged in to Kubernetes, or your login has expired: %1</source>
        <translation>尚未登录 Kubernetes，或登录已过期：%1</translation>
    </message>
    <message>
        <source>the address does not belong to a pod or service in this namespace, so the target pod must relay the connection. However, a Kubernetes permission is missing: %1</source>
        <translation>该地址不属于此命名空间中的 Pod 或服务，因此必须由目标 Pod 中继连接。但缺少 Kubernetes 权限：%1</translation>
    </message>
    <message>
        <source>these settings describe several servers: paste only the lines for one server</source>
        <translation>这些设置描述了多台服务器：请只粘贴其中一台服务器的配置行</translation>
    </message>
    <message>
        <source>multiple URIs form a Redlock quorum, so each URI must refer to a standalone server, not to Sentinel, a cluster or the sandbox</source>
        <translation>多个 URI 会组成 Redlock 节点组，因此每个 URI 都必须指向单机服务器，而不能是 Sentinel、集群或沙箱</translation>
    </message>
    <message>
        <source>kubectl did not return a list of pods</source>
        <translation>kubectl 未返回 Pod 列表</translation>
    </message>
    <message>
        <source>the address in this redis-cli command may not be reachable from here, because the command runs in a container or on another machine. Use redis://HOST:PORT with a reachable address. If you need SSH, add ?ssh=USER@MACHINE</source>
        <translation>此 redis-cli 命令在容器或其他机器上运行，其中的地址可能无法从本机访问。请使用 redis://HOST:PORT 并填写本机可访问的地址。如需 SSH，请添加 ?ssh=USER@MACHINE</translation>
    </message>
    <message>
        <source>the URI scheme must be followed by &apos;://&apos;</source>
        <translation>URI 的协议名后必须紧跟“://”</translation>
    </message>
    <message>
        <source>the username or password appears to contain &apos;/&apos; or &apos;?&apos;. Encode these characters as %2F and %3F, or use --password-file</source>
        <translation>用户名或密码似乎包含“/”或“?”。请将其编码为 %2F 和 %3F，或使用 --password-file</translation>
    </message>
    <message>
        <source>the port must be a number from 1 to 65535. If the password contains &apos;/&apos; or &apos;?&apos;, encode these characters as %2F and %3F</source>
        <translation>端口必须是 1 到 65535 之间的数字。如果密码包含“/”或“?”，请将其编码为 %2F 和 %3F</translation>
    </message>
    <message>
        <source>the text lists several independent servers. Connect to one server at a time</source>
        <translation>文本中包含多台独立的服务器。请每次只连接一台服务器</translation>
    </message>
    <message>
        <source>the option %1 is followed by text that is not a URI option. If that text is another server address, remove it and connect to one server at a time</source>
        <translation>选项 %1 后面的文本不是 URI 选项。如果该文本是另一台服务器的地址，请将其删除，每次只连接一台服务器</translation>
    </message>
    <message>
        <source>&apos;sandbox:&apos; can be followed only by options in the form ?NAME=VALUE</source>
        <translation>“sandbox:”之后只能是 ?NAME=VALUE 形式的选项</translation>
    </message>
    <message>
        <source>the address does not belong to a pod or service in this namespace, and the target pod cannot relay the connection. Specify a pod that has sh, plus socat, bash or nc</source>
        <translation>该地址不属于此命名空间中的 Pod 或服务，而目标 Pod 无法中继连接。请另行指定一个 Pod（需装有 sh，以及 socat、bash 或 nc 中的任意一个）</translation>
    </message>
    <message>
        <source>%1 has several ports, and their names do not indicate which one is for Redis. Specify the port in a URI, such as redis://%2:%3</source>
        <translation>%1 有多个端口，但无法从名称判断哪个是 Redis 端口。请在 URI 中指定端口，例如 redis://%2:%3</translation>
    </message>
    <message>
        <source>only production connections require you to enable writes first</source>
        <translation>只有生产连接才需要先启用写入</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseForm</name>
    <message>
        <source>for example: worker-3 crashed</source>
        <translation>例如：worker-3 已崩溃</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>optional, for example INC-118</source>
        <translation>可选，例如 INC-118</translation>
    </message>
    <message>
        <source>Ticket</source>
        <translation>单号</translation>
    </message>
    <message>
        <source>&amp;Reason (required):</source>
        <translation>原因（必填）(&amp;R)：</translation>
    </message>
    <message>
        <source>Tic&amp;ket:</source>
        <translation>单号(&amp;K)：</translation>
    </message>
    <message>
        <source>Rate limit in locks per second</source>
        <translation>速率限制（每秒处理的锁数）</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>不限</translation>
    </message>
    <message>
        <source> locks/s</source>
        <translation> 锁/秒</translation>
    </message>
    <message>
        <source>Rate li&amp;mit:</source>
        <translation>速率限制(&amp;M)：</translation>
    </message>
    <message>
        <source>Co&amp;nfirm:</source>
        <translation>确认(&amp;N)：</translation>
    </message>
    <message>
        <source>Type the count: %1</source>
        <translation>请输入数量：%1</translation>
    </message>
    <message>
        <source>Type this part of the key: %1</source>
        <translation>请输入键的这一部分：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseHeading</name>
    <message numerus="yes">
        <source>%Ln locks are unchecked</source>
        <translation>
            <numerusform>%Ln 个锁未勾选</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks have a new holder and are skipped</source>
        <translation>
            <numerusform>%Ln 个锁已有新持有者，将被跳过</numerusform>
        </translation>
    </message>
    <message>
        <source>Server: %1</source>
        <translation>服务器：%1</translation>
    </message>
    <message>
        <source>To release the skipped locks anyway, remove the age condition from the filter.</source>
        <translation>如仍要释放被跳过的锁，请从筛选条件中移除持有时长条件。</translation>
    </message>
    <message>
        <source>Some matching locks may not be selected.</source>
        <translation>部分匹配的锁可能未被选中。</translation>
    </message>
    <message>
        <source>PRODUCTION. %1</source>
        <translation>生产环境。%1</translation>
    </message>
    <message>
        <source>No lock is checked. Live or connected holders, leaders and possible locks start unchecked.</source>
        <translation>未勾选任何锁。存活或仍在连接的持有者、领导者和疑似锁默认不勾选。</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseList</name>
    <message>
        <source>Locks to release. Clear a check box to skip a lock.</source>
        <translation>要释放的锁。取消勾选可跳过对应的锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseListModel</name>
    <message>
        <source>checking…</source>
        <translation>正在检查…</translation>
    </message>
    <message>
        <source>unconfirmed</source>
        <translation>未确认</translation>
    </message>
    <message>
        <source>new holder selected</source>
        <translation>已选择新持有者</translation>
    </message>
    <message>
        <source>still held</source>
        <translation>仍被持有</translation>
    </message>
    <message>
        <source>holder changed</source>
        <translation>持有者已变更</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>not read</source>
        <translation>未读到</translation>
    </message>
    <message>
        <source>skipped: live holder</source>
        <translation>已跳过：持有者存活</translation>
    </message>
    <message>
        <source>skipped: leader</source>
        <translation>已跳过：领导者</translation>
    </message>
    <message>
        <source>skipped: possible lock</source>
        <translation>已跳过：疑似锁</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>已跳过</translation>
    </message>
    <message>
        <source>cannot be released</source>
        <translation>无法释放</translation>
    </message>
    <message>
        <source>now gone</source>
        <translation>现已不存在</translation>
    </message>
    <message>
        <source>has a new holder</source>
        <translation>已有新的持有者</translation>
    </message>
    <message>
        <source>, reacquired %1 later</source>
        <translation>，%1后被其他客户端获取</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>%1 of %2 holders</source>
        <translation>%2 个持有者中的 %1 个</translation>
    </message>
    <message>
        <source>Unidentified holders</source>
        <translation>身份不明的持有者</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%Ln locks)</source>
        <translation>
            <numerusform>%1（%Ln 个锁）</numerusform>
        </translation>
    </message>
    <message>
        <source>Holder and key</source>
        <translation>持有者和键</translation>
    </message>
    <message>
        <source>DB</source>
        <translation>库</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Holder</source>
        <translation>持有者</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>skipped: may be connected</source>
        <translation>已跳过：可能仍在连接</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseReview</name>
    <message>
        <source>Refused; nothing was deleted.</source>
        <translation>已被拒绝；没有删除任何内容。</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>already gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>holder changed</source>
        <translation>持有者已变更</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>已被拒绝</translation>
    </message>
    <message>
        <source>outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>nothing to do</source>
        <translation>无需操作</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>未发送</translation>
    </message>
    <message>
        <source>Released. %1</source>
        <translation>已释放。%1</translation>
    </message>
    <message>
        <source>The holder&apos;s connection cannot be identified.</source>
        <translation>无法识别持有者的连接。</translation>
    </message>
    <message>
        <source>Select a single lock.</source>
        <translation>请选择单个锁。</translation>
    </message>
    <message>
        <source>The lock already has a TTL.</source>
        <translation>该锁已有 TTL。</translation>
    </message>
    <message>
        <source>No holder is selected.</source>
        <translation>未选择持有者。</translation>
    </message>
    <message>
        <source>the lock has no token, so it can only be released without a token check</source>
        <translation>该锁没有令牌，因此只能在不检查令牌的情况下释放</translation>
    </message>
    <message>
        <source>This release cannot be undone: %1.</source>
        <translation>此次释放无法撤销：%1。</translation>
    </message>
    <message>
        <source>The TTL was shortened to %1.</source>
        <translation>TTL 已缩短为 %1。</translation>
    </message>
    <message>
        <source>The lock now has a TTL of %1.</source>
        <translation>锁现在的 TTL 为 %1。</translation>
    </message>
    <message>
        <source>The connection %1 was closed. The lock is unchanged, and the client may reconnect.</source>
        <translation>连接 %1 已关闭。锁未更改，客户端可能会重新连接。</translation>
    </message>
    <message>
        <source>Not sent: the server is unreachable.</source>
        <translation>未发送：无法连接到服务器。</translation>
    </message>
    <message>
        <source>Outcome unknown: the command was sent, but the reply was lost. The command is not retried.</source>
        <translation>结果未知：命令已发送，但响应丢失。命令不会重试。</translation>
    </message>
    <message>
        <source>A later check found that the key is gone.</source>
        <translation>随后的检查发现该键已不存在。</translation>
    </message>
    <message>
        <source>A later check found another holder: %1.</source>
        <translation>随后的检查发现了其他持有者：%1。</translation>
    </message>
    <message>
        <source>The lock was returned to its previous holder.</source>
        <translation>锁已交还给先前的持有者。</translation>
    </message>
    <message>
        <source>Not sent: the batch was stopped before it reached this lock.</source>
        <translation>未发送：批量操作在轮到此锁之前已停止。</translation>
    </message>
    <message>
        <source>Possibly not a lock: %1.</source>
        <translation>此键可能不是锁：%1。</translation>
    </message>
    <message>
        <source>neither the name nor the value suggests a lock; the key is treated as a lock only because you specified it</source>
        <translation>键名和值都不像锁；仅因为您指定了该键，才将其视为锁</translation>
    </message>
    <message>
        <source>No change was needed. The lock already has a suitable TTL.</source>
        <translation>无需更改。锁的 TTL 已符合要求。</translation>
    </message>
    <message>
        <source>A later check found that the lock was still held with the same token.</source>
        <translation>随后的检查发现该锁仍被持有，且令牌未变。</translation>
    </message>
    <message>
        <source>Outcome unknown: %1.</source>
        <translation>结果未知：%1。</translation>
    </message>
    <message>
        <source>Not released: %1.</source>
        <translation>未释放：%1。</translation>
    </message>
    <message>
        <source>the key is marked as “not a lock”</source>
        <translation>该键已被标记为“不是锁”</translation>
    </message>
    <message>
        <source>This action applies to a single holder. Select only one holder.</source>
        <translation>此操作只适用于单个持有者。请只选择一个持有者。</translation>
    </message>
    <message>
        <source>This window did not take over this lock.</source>
        <translation>此窗口未接管该锁。</translation>
    </message>
    <message>
        <source>The key could not be read after the action. Check the key before you continue.</source>
        <translation>操作后无法读取该键。请先检查该键再继续。</translation>
    </message>
    <message>
        <source>The lock was already gone; nothing was deleted.</source>
        <translation>锁已不存在；没有删除任何内容。</translation>
    </message>
    <message>
        <source>more than one connection matches the holder, so you must select one: %1</source>
        <translation>有多个连接可能属于该持有者，必须选择一个：%1</translation>
    </message>
    <message>
        <source>%1 keys share this token and expiry time, but the limit is %2 keys per action. To release only this key, select it with a filter or a pattern</source>
        <translation>有 %1 个键的令牌和过期时间与此相同，但每次操作的上限为 %2 个。若只需释放此键，请用筛选条件或模式选中它</translation>
    </message>
    <message>
        <source>You hold the lock with the token %2 and a TTL of %1. You can hand the lock back before it expires.</source>
        <translation>您已持有该锁（令牌为 %2，TTL 为 %1）。您可以在过期前将其交还。</translation>
    </message>
    <message>
        <source>Not released: the lock is now held with another token (%1).</source>
        <translation>未释放：该锁的令牌已变为 %1。</translation>
    </message>
    <message>
        <source>the lock does not expire at the expected time. Either it was reacquired or renewed with the same token, or this computer&apos;s clock differs from that of the computer that printed the command. Run diagnose here to get a current command</source>
        <translation>锁的过期时间与预期不符。可能是该锁已用同一令牌重新获取或续期，也可能是本机时钟与生成该命令的计算机不一致。请在本机运行 diagnose 以获得最新的命令</translation>
    </message>
    <message>
        <source>the value is application data, unlike the values that clients write to acquire the key</source>
        <translation>该值是应用数据，与客户端获取该键时写入的值不同</translation>
    </message>
    <message>
        <source>Lockscope does not recognize this %1 as a lock and cannot identify its holder. If it is a lock, declare its layout in %2</source>
        <translation>Lockscope 未将此 %1 识别为锁，无法确定其持有者。如果它是锁，请在 %2 中声明其结构</translation>
    </message>
    <message>
        <source>The row remains as long as the lock has other holders.</source>
        <translation>只要该锁还有其他持有者，该行就会保留。</translation>
    </message>
    <message>
        <source>The row disappears when the server confirms the change.</source>
        <translation>服务器确认变更后，该行将消失。</translation>
    </message>
    <message>
        <source>%L1 %2</source>
        <comment>a number of locks and their outcome</comment>
        <translation>%L1 个%2</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>dead</source>
        <translation>已停止</translation>
    </message>
    <message>
        <source>alive</source>
        <translation>存活</translation>
    </message>
    <message numerus="yes">
        <source> (%Ln locks)</source>
        <translation>
            <numerusform>（%Ln 个锁）</numerusform>
        </translation>
    </message>
    <message>
        <source>Holders: %1</source>
        <translation>持有者：%1</translation>
    </message>
    <message>
        <source>The holders of the checked locks appear to have stopped.</source>
        <translation>已勾选的锁的持有者似乎均已停止。</translation>
    </message>
    <message>
        <source>The holder appears to have stopped.</source>
        <translation>持有者似乎已停止。</translation>
    </message>
    <message>
        <source>Some checked locks have live holders, which will keep running.</source>
        <translation>部分已勾选的锁的持有者仍然存活，并将继续运行。</translation>
    </message>
    <message>
        <source>The holder is alive and will keep running.</source>
        <translation>持有者仍然存活，并将继续运行。</translation>
    </message>
    <message>
        <source>Holders in an unknown state may still be running, and are not notified.</source>
        <translation>状态未知的持有者可能仍在运行，且不会收到通知。</translation>
    </message>
    <message>
        <source>The holder may still be running.</source>
        <translation>持有者可能仍在运行。</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseSelection</name>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match: %1</source>
        <translation>
            <numerusform>另有 %n 个锁的持有时长未知，也可能匹配：%1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 locks are selected, but the limit is %2 per action. Select fewer locks, or raise maximum-locks-per-act in the [safety] section of %3</source>
        <translation>已选择 %1 个锁，但每次操作的上限为 %2 个。请减少数量，或在 %3 的 [safety] 节中提高 maximum-locks-per-act</translation>
    </message>
    <message>
        <source>these locks were skipped because their renewals or waiters cannot be counted in a single scan: %1</source>
        <translation>以下锁已被跳过，因为单次扫描无法统计其续期次数或等待者：%1</translation>
    </message>
    <message numerus="yes">
        <source>%n locks were skipped because their age could not be verified (%1): %2</source>
        <translation>
            <numerusform>已跳过 %n 个锁，因为无法核实其持有时长（%1）：%2</numerusform>
        </translation>
    </message>
    <message>
        <source>The age of this lock could not be verified: %1. To release it anyway, remove the age condition from the filter.</source>
        <translation>无法核实此锁的持有时长：%1。如仍要释放，请从筛选条件中移除持有时长条件。</translation>
    </message>
    <message>
        <source>these locks have too many holders to read in full, and unread holders will not be released: %1</source>
        <translation>以下锁的持有者过多，无法全部读取，未读取到的持有者不会被释放：%1</translation>
    </message>
    <message>
        <source>only an upper or lower bound on the lock&apos;s age is known</source>
        <translation>仅知道锁持有时长的下限或上限</translation>
    </message>
    <message>
        <source>This lock matches the filter only by evidence that may be about an earlier hold. Trace the lock to check it, or release it without the filter.</source>
        <translation>该锁匹配筛选条件所依据的证据可能属于更早的一次持有。请追踪该锁加以确认，或不使用筛选条件释放它。</translation>
    </message>
    <message>
        <source>these locks were skipped because they match only by evidence that may be about an earlier hold; run diagnose to check them: %1</source>
        <translation>以下锁已跳过，因为其匹配所依据的证据可能属于更早的一次持有；请运行 diagnose 加以确认：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::ReleaseTrace</name>
    <message>
        <source>%1 holds %2 and is alive.</source>
        <translation>%1 持有 %2，且仍在运行。</translation>
    </message>
    <message>
        <source>Additional locks whose holder is still alive: %1</source>
        <translation>持有者仍在运行的其他锁：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::ReportButtons</name>
    <message>
        <source>Cop&amp;y report</source>
        <translation>复制报告(&amp;Y)</translation>
    </message>
    <message>
        <source>&amp;Save report…</source>
        <translation>保存报告(&amp;S)…</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>保存报告</translation>
    </message>
    <message>
        <source>CSV (*.csv);;JSON (*.json)</source>
        <translation>CSV (*.csv);;JSON (*.json)</translation>
    </message>
    <message>
        <source>Copies the report as CSV, with fingerprints instead of tokens</source>
        <translation>以 CSV 格式复制报告，并用指纹代替令牌</translation>
    </message>
</context>
<context>
    <name>lockscope::RequestControl</name>
    <message>
        <source>The holder has changed since the trace.</source>
        <translation>追踪之后持有者已变更。</translation>
    </message>
    <message>
        <source>Click Show to see the current holder, or run a new trace.</source>
        <translation>点击“显示”查看当前持有者，或重新追踪。</translation>
    </message>
    <message>
        <source>There is nothing to release: no matching lock is currently listed.</source>
        <translation>没有可释放的锁：当前列表中没有匹配的锁。</translation>
    </message>
    <message>
        <source>The connection has changed since you selected the lock.</source>
        <translation>选择该锁之后，连接已变更。</translation>
    </message>
    <message>
        <source>Select the lock again.</source>
        <translation>请重新选择该锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::Restore</name>
    <message>
        <source>the hash also contains other data, which a restore would overwrite</source>
        <translation>哈希还包含其他数据，恢复操作会将其覆盖</translation>
    </message>
    <message>
        <source>entry %1 cannot be restored: %2</source>
        <translation>条目 %1 无法恢复：%2</translation>
    </message>
    <message>
        <source>the permit was returned to the free pool, so restoring it would create an extra permit</source>
        <translation>许可已归还到空闲池，恢复它会产生一个多余的许可</translation>
    </message>
    <message>
        <source>the lock&apos;s digest and index entry were not saved, so the gem would never clean up the restored lock</source>
        <translation>未保存锁的摘要和索引条目，因此该 gem 永远不会清理恢复后的锁</translation>
    </message>
    <message>
        <source>the waiters have already rejoined the queue</source>
        <translation>等待者已重新排队</translation>
    </message>
    <message>
        <source>the token was returned to the list of free tokens, so restoring it would create a duplicate</source>
        <translation>该令牌已归还到空闲令牌列表，恢复它会产生重复的令牌</translation>
    </message>
    <message>
        <source>the value was too large to save</source>
        <translation>值过大，未能保存</translation>
    </message>
    <message>
        <source>the value could not be read before the action (for example, because DUMP was not permitted)</source>
        <translation>操作前无法读取该值（例如因为没有 DUMP 权限）</translation>
    </message>
    <message>
        <source>there is no value to restore</source>
        <translation>没有可恢复的值</translation>
    </message>
    <message>
        <source>entry %1 has already been restored by entry %2</source>
        <translation>条目 %1 已由条目 %2 恢复</translation>
    </message>
    <message>
        <source>the lock&apos;s expiry time is stored in a separate key, which was not saved</source>
        <translation>锁的过期时间保存在另一个键中，而该键未被保存</translation>
    </message>
    <message>
        <source>each reader&apos;s locks are stored in separate keys, which were not saved</source>
        <translation>每个读者的持锁记录保存在单独的键中，而这些键未被保存</translation>
    </message>
    <message>
        <source>this release cannot be undone: %1. To proceed, release this lock individually and acknowledge the warning</source>
        <translation>此次释放无法撤销：%1。如需继续，请单独释放此锁并确认警告</translation>
    </message>
    <message>
        <source>the server at %1 has been replaced or restarted since entry %2 was written (its run_id and replication ID have changed), so the lock may never have existed there. To restore the lock anyway, allow restoring on another server (--on-other-server)</source>
        <translation>写入条目 %2 之后，服务器 %1 已被替换或重启（run_id 和复制 ID 已改变），因此该锁可能从未存在于这台服务器上。如仍要恢复，请允许在其他服务器上恢复（--on-other-server）</translation>
    </message>
    <message>
        <source>entry %1 may already have been restored: the outcome of an earlier attempt (entry %2) is unknown</source>
        <translation>条目 %1 可能已恢复：先前一次恢复尝试（条目 %2）的结果未知</translation>
    </message>
    <message>
        <source>entry %1 is for %2 (database %3), but you are connected to %4 (database %5). Connect to the original server, or use --on-other-server to restore the lock here</source>
        <translation>条目 %1 属于 %2（数据库 %3），但当前连接的是 %4（数据库 %5）。请连接原服务器，或使用 --on-other-server 在当前服务器上恢复该锁</translation>
    </message>
    <message>
        <source>this lock consists of several keys and requires a majority of them, but only one key was saved</source>
        <translation>此锁由多个键组成，需要持有其中过半数的键，但只保存了一个键</translation>
    </message>
    <message>
        <source>the action in entry %1 changed nothing (%2), so there is nothing to restore</source>
        <translation>条目 %1 对应的操作未做任何更改（%2），因此无需恢复</translation>
    </message>
    <message>
        <source>this action did not remove the lock. The holder may have released the lock since then, so a restore could create a lock with no holder</source>
        <translation>此操作没有移除锁。持有者此后可能已将其释放，因此恢复操作可能会产生一个没有持有者的锁</translation>
    </message>
    <message>
        <source>entry %1 is already being restored by entry %2</source>
        <translation>条目 %1 正由条目 %2 恢复</translation>
    </message>
    <message>
        <source>a returned permit cannot be taken back, because another client may be using it</source>
        <translation>已归还的许可无法收回，因为其他客户端可能正在使用它</translation>
    </message>
    <message>
        <source>The holder stops renewing the lock if it attempted a renewal while the lock was gone. The restored lock then expires even if the holder is still working. Check that renewals resume, or stop the holder.</source>
        <translation>如果持有者在锁不存在期间尝试过续期，就会停止续期。此时即使持有者仍在工作，恢复的锁也会过期。请确认续期已继续，或停止持有者。</translation>
    </message>
</context>
<context>
    <name>lockscope::RestoreDialog</name>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Restore a lock</source>
        <translation>恢复锁</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Key:</source>
        <translation>键：</translation>
    </message>
    <message>
        <source>Server:</source>
        <translation>服务器：</translation>
    </message>
    <message>
        <source>&amp;Reason (required):</source>
        <translation>原因（必填）(&amp;R)：</translation>
    </message>
    <message>
        <source>This connection is read-only</source>
        <translation>此连接为只读</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Released:</source>
        <translation>释放于：</translation>
    </message>
    <message>
        <source>The server is not responding. Retrying…</source>
        <translation>服务器没有响应。正在重试…</translation>
    </message>
    <message>
        <source>Restore on &amp;this server anyway: %1, db %2</source>
        <translation>仍要恢复到本服务器(&amp;T)：%1，db %2</translation>
    </message>
    <message>
        <source>Waiting for the server&apos;s reply</source>
        <translation>正在等待服务器的响应</translation>
    </message>
    <message>
        <source>for example: the worker was still running</source>
        <translation>例如：工作进程仍在运行</translation>
    </message>
    <message>
        <source>Fingerprint:</source>
        <translation>指纹：</translation>
    </message>
    <message>
        <source>Restores the lock with its previous value and remaining TTL, unless another client has acquired the lock. The original holder is not notified and may no longer be running.</source>
        <translation>如果没有其他客户端获取该锁，则以原值和剩余 TTL 恢复它。原持有者不会收到通知，且可能已不在运行。</translation>
    </message>
    <message>
        <source>%1 by %2, reason: %3</source>
        <translation>%1，操作者 %2，原因：%3</translation>
    </message>
    <message>
        <source>This production connection is read-only. Enable writes first.</source>
        <translation>此生产连接为只读。请先启用写入。</translation>
    </message>
    <message>
        <source>Re&amp;store</source>
        <translation>恢复(&amp;S)</translation>
    </message>
</context>
<context>
    <name>lockscope::RhythmStrip</name>
    <message>
        <source>%1 ago</source>
        <comment>left end of the strip</comment>
        <translation>%1前</translation>
    </message>
    <message>
        <source>in %1</source>
        <comment>right end of the strip</comment>
        <translation>%1后</translation>
    </message>
    <message>
        <source>Renewed at %1.</source>
        <translation>于 %1 续期。</translation>
    </message>
    <message>
        <source>Renewal interval</source>
        <translation>续期间隔</translation>
    </message>
    <message>
        <source>no data yet</source>
        <translation>暂无数据</translation>
    </message>
    <message>
        <source>no TTL, so there is nothing to renew</source>
        <translation>没有 TTL，无需续期</translation>
    </message>
    <message>
        <source>The renewal expected at %1 was missed.</source>
        <translation>错过了预计在 %1 进行的续期。</translation>
    </message>
    <message>
        <source>The lock expires at %1 unless it is renewed.</source>
        <translation>如果不续期，该锁将于 %1 过期。</translation>
    </message>
    <message>
        <source>The TTL decreased from %1 to %2.</source>
        <translation>TTL 从 %1 减少到 %2。</translation>
    </message>
    <message>
        <source>The lock was not watched from %1 to %2, so its state during that period is unknown.</source>
        <translation>从 %1 到 %2 未监视该锁，因此其在此期间的状态未知。</translation>
    </message>
    <message>
        <source>Time since the previous renewal: %1.</source>
        <translation>距上次续期 %1。</translation>
    </message>
</context>
<context>
    <name>lockscope::RightsProbe</name>
    <message>
        <source>This server does not allow %1.</source>
        <translation>此服务器不允许执行 %1。</translation>
    </message>
    <message>
        <source>Open Doctor to see which features are affected.</source>
        <translation>打开“体检”可查看受影响的功能。</translation>
    </message>
</context>
<context>
    <name>lockscope::Roles</name>
    <message>
        <source>waiter queue</source>
        <translation>等待队列</translation>
    </message>
    <message>
        <source>waiter queue of a fair lock</source>
        <translation>公平锁的等待队列</translation>
    </message>
    <message>
        <source>fencing counter</source>
        <translation>防护令牌计数器</translation>
    </message>
    <message>
        <source>number of free permits</source>
        <translation>空闲许可数</translation>
    </message>
    <message>
        <source>digest of the job</source>
        <translation>作业的摘要</translation>
    </message>
    <message>
        <source>description of the lock</source>
        <translation>锁的描述</translation>
    </message>
    <message>
        <source>job</source>
        <translation>作业</translation>
    </message>
    <message>
        <source>jobs that may have stalled</source>
        <translation>可能已停滞的作业</translation>
    </message>
    <message>
        <source>readers</source>
        <translation>读者</translation>
    </message>
    <message>
        <source>signal list</source>
        <translation>信号列表</translation>
    </message>
    <message>
        <source>auxiliary key, deleted with the lock</source>
        <translation>辅助键，随锁删除</translation>
    </message>
    <message>
        <source>auxiliary key, kept</source>
        <translation>辅助键，保留</translation>
    </message>
    <message>
        <source>free tokens</source>
        <translation>空闲令牌</translation>
    </message>
    <message>
        <source>list used to wake a waiter</source>
        <translation>用于唤醒等待者的列表</translation>
    </message>
    <message>
        <source>expiry time</source>
        <translation>过期时间</translation>
    </message>
    <message>
        <source>jobs queued for the lock</source>
        <translation>排队等待该锁的作业</translation>
    </message>
    <message>
        <source>jobs that are acquiring the lock</source>
        <translation>正在获取该锁的作业</translation>
    </message>
    <message>
        <source>timeouts of the clients waiting for a fair lock</source>
        <translation>公平锁各等待者的超时时间</translation>
    </message>
    <message>
        <source>timeouts of the queued waiters</source>
        <translation>排队等待者的超时时间</translation>
    </message>
    <message>
        <source>another copy of the same lock; a client must hold a majority of the copies</source>
        <translation>同一个锁的另一个副本；客户端必须持有过半数副本</translation>
    </message>
    <message>
        <source>marker indicating that the semaphore is initialized</source>
        <translation>表示信号量已初始化的标记</translation>
    </message>
    <message>
        <source>the current writer, or a marker indicating that a writer is waiting</source>
        <translation>当前的写者，或表示有写者在等待的标记</translation>
    </message>
    <message>
        <source>index of all job digests</source>
        <translation>所有作业摘要的索引</translation>
    </message>
    <message>
        <source>indicates the purpose of the inspected key</source>
        <translation>标识所查看的键的用途</translation>
    </message>
</context>
<context>
    <name>lockscope::RowControl</name>
    <message>
        <source>This is normal…</source>
        <translation>这是正常的…</translation>
    </message>
    <message>
        <source>Declare the role of this lock group, so that its behavior is not reported</source>
        <translation>声明此锁组的角色，使其行为不再被报告</translation>
    </message>
    <message>
        <source>Press Enter or double-click the row to see what happened to this key.</source>
        <translation>按 Enter 或双击该行，查看此键的情况。</translation>
    </message>
    <message>
        <source>Release…</source>
        <translation>释放…</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Look up the key</source>
        <translation>查询该键</translation>
    </message>
    <message>
        <source>Test this lock</source>
        <translation>测试此锁</translation>
    </message>
    <message>
        <source>Copy suggested commands</source>
        <translation>复制建议的命令</translation>
    </message>
</context>
<context>
    <name>lockscope::RuleForm</name>
    <message>
        <source>A lock is held much longer than usual</source>
        <translation>锁的持有时间远超平常</translation>
    </message>
    <message>
        <source>Missed renewals reach</source>
        <translation>错过的续期次数达到</translation>
    </message>
    <message>
        <source>Blocked waiters reach</source>
        <translation>被阻塞的等待者数量达到</translation>
    </message>
    <message>
        <source>A fencing token decreases</source>
        <translation>防护令牌变小</translation>
    </message>
    <message>
        <source>The number of locks is above</source>
        <translation>锁的数量大于</translation>
    </message>
    <message>
        <source>The number of locks is below</source>
        <translation>锁的数量小于</translation>
    </message>
    <message>
        <source>A lock has no TTL</source>
        <translation>锁没有 TTL</translation>
    </message>
    <message>
        <source>Consecutive expiries reach</source>
        <translation>连续过期次数达到</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>规则</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>E&amp;nabled</source>
        <translation>启用(&amp;N)</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>筛选</translation>
    </message>
    <message>
        <source>Condition</source>
        <translation>条件</translation>
    </message>
    <message>
        <source>Threshold</source>
        <translation>阈值</translation>
    </message>
    <message>
        <source>Fire after</source>
        <translation>持续时长</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>级别</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>All locks, or a filter such as lock:invoice:* held&gt;10m</source>
        <translation>所有锁，或筛选条件，例如 lock:invoice:* held&gt;10m</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>Severity:</source>
        <translation>级别：</translation>
    </message>
    <message>
        <source>Rule:</source>
        <translation>规则：</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>名称：</translation>
    </message>
    <message>
        <source>Filter:</source>
        <translation>筛选：</translation>
    </message>
    <message>
        <source>Condition:</source>
        <translation>条件：</translation>
    </message>
    <message>
        <source>Fire after:</source>
        <translation>持续时长：</translation>
    </message>
    <message>
        <source>Description:</source>
        <translation>说明：</translation>
    </message>
    <message>
        <source>Ne&amp;w rule</source>
        <translation>新建规则(&amp;W)</translation>
    </message>
    <message>
        <source>%1 (default rule)</source>
        <translation>%1（默认规则）</translation>
    </message>
    <message>
        <source>%1 (default)</source>
        <translation>%1（默认）</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>R&amp;eset</source>
        <translation>重置(&amp;E)</translation>
    </message>
    <message>
        <source>D&amp;elete</source>
        <translation>删除(&amp;E)</translation>
    </message>
    <message>
        <source>A trace finds a deadlock</source>
        <translation>追踪发现死锁</translation>
    </message>
    <message>
        <source>The holder has disconnected</source>
        <translation>持有者的连接已断开</translation>
    </message>
    <message>
        <source>The name must be unique and at most 40 characters long. Use only letters, digits, hyphens, underscores and periods.</source>
        <translation>名称必须唯一，且不超过 40 个字符，只能包含字母、数字、连字符、下划线和句点。</translation>
    </message>
    <message>
        <source>How long the condition must be true before the alert fires, such as 30s or 5m</source>
        <translation>条件持续多久后触发告警，例如 30s 或 5m</translation>
    </message>
    <message>
        <source>The server loses a lock that is in use</source>
        <translation>服务器丢失仍在使用的锁</translation>
    </message>
    <message>
        <source>At least one lock matches the filter</source>
        <translation>至少有一个锁符合筛选条件</translation>
    </message>
    <message>
        <source>Other clients keep polling for a lock</source>
        <translation>其他客户端持续轮询某个锁</translation>
    </message>
    <message>
        <source>A lock is stuck, and no other default rule applies</source>
        <translation>锁已卡住，且不适用其他默认规则</translation>
    </message>
    <message>
        <source>The server refuses writes</source>
        <translation>服务器拒绝写入</translation>
    </message>
    <message>
        <source>A trace finds another critical problem</source>
        <translation>追踪发现其他严重问题</translation>
    </message>
</context>
<context>
    <name>lockscope::Rules</name>
    <message>
        <source>fields of the JSON token</source>
        <translation>JSON 令牌中的字段</translation>
    </message>
    <message>
        <source>the worker ID in the token</source>
        <translation>令牌中的工作进程标识</translation>
    </message>
    <message>
        <source>the value is the key&apos;s expiry time in seconds</source>
        <translation>值是该键的到期时间（秒）</translation>
    </message>
    <message>
        <source>a lock-like name</source>
        <translation>名称像锁</translation>
    </message>
    <message>
        <source>a lock-like name and a TTL</source>
        <translation>名称具有锁的特征，且有 TTL</translation>
    </message>
    <message>
        <source>a lock-like name, a TTL and a token-like value</source>
        <translation>名称具有锁的特征，有 TTL，且值形似令牌</translation>
    </message>
    <message>
        <source>a token-like value and a TTL</source>
        <translation>值形似令牌，且有 TTL</translation>
    </message>
    <message>
        <source>metadata appended to the token</source>
        <translation>附加在令牌之后的元数据</translation>
    </message>
    <message>
        <source>Sidekiq job ID</source>
        <translation>Sidekiq 作业 ID</translation>
    </message>
    <message>
        <source>the fields `lockOwner` and `lockUntil` in a cache entry</source>
        <translation>缓存项中的字段 `lockOwner` 和 `lockUntil`</translation>
    </message>
    <message>
        <source>a machine name, process ID and GUID in DistributedLock&apos;s format</source>
        <translation>DistributedLock 格式的机器名、进程 ID 和 GUID</translation>
    </message>
    <message>
        <source>a machine name and process ID in DistributedLock&apos;s format</source>
        <translation>DistributedLock 格式的机器名和进程 ID</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;lock.&apos; that has a 13-digit value and a TTL</source>
        <translation>键的前缀为“lock.”，值为 13 位数字，且有 TTL</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;lock:&apos; that stores 18 random bytes in base64</source>
        <translation>键的前缀为“lock:”，值为 18 个随机字节（base64 编码）</translation>
    </message>
    <message>
        <source>a string key prefixed with &apos;lock:&apos; on a server that has cached the python-redis-lock scripts</source>
        <translation>前缀为“lock:”的字符串键，且服务器已缓存 python-redis-lock 脚本</translation>
    </message>
    <message>
        <source>a hash that has a TTL and stores a holder, expire_time and lock_count for each locked value</source>
        <translation>有 TTL 的哈希，为每个被锁定的值保存持有者、expire_time 和 lock_count</translation>
    </message>
    <message>
        <source>a hash that stores a holder, expire_time and lock_count for each locked value, but lacks the TTL that Redisson sets</source>
        <translation>哈希中保存了每个被锁定值的持有者、expire_time 和 lock_count，但缺少 Redisson 通常会设置的 TTL</translation>
    </message>
    <message>
        <source>a hash that has a TTL, a &apos;mode&apos; field (read or write) and CLIENT_UUID:THREAD fields</source>
        <translation>哈希有 TTL，且包含“mode”字段（read 或 write）和 CLIENT_UUID:THREAD 字段</translation>
    </message>
    <message>
        <source>a hash that has a &apos;mode&apos; field (read or write) and CLIENT_UUID:THREAD fields, but lacks the TTL that Redisson sets</source>
        <translation>哈希包含“mode”字段（read 或 write）和 CLIENT_UUID:THREAD 字段，但缺少 Redisson 通常会设置的 TTL</translation>
    </message>
    <message>
        <source>a number in a key with a semaphore-like name</source>
        <translation>键名形似信号量，且值为数字</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;rueidislock:&apos; that has a 24-byte value and a TTL</source>
        <translation>键的前缀为“rueidislock:”，值为 24 字节，且有 TTL</translation>
    </message>
    <message>
        <source>a Kombu key that contains a UUID</source>
        <translation>Kombu 的键，值为 UUID</translation>
    </message>
    <message>
        <source>a RedBeat key that contains a version 1 UUID</source>
        <translation>包含版本 1 UUID 的 RedBeat 键</translation>
    </message>
    <message>
        <source>a celery-once key that contains a version 1 UUID</source>
        <translation>包含版本 1 UUID 的 celery-once 键</translation>
    </message>
    <message>
        <source>a dogpile.cache key that contains a version 1 UUID</source>
        <translation>包含版本 1 UUID 的 dogpile.cache 键</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;gitlab:exclusive_lease:&quot; that has a TTL and contains a random UUID</source>
        <translation>前缀为“gitlab:exclusive_lease:”的键，有 TTL，值为随机 UUID</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;php-malkusch-lock:&quot; that contains 64 hexadecimal digits</source>
        <translation>前缀为“php-malkusch-lock:”且包含 64 位十六进制数字的键</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;mutex:&quot; that has a TTL and contains a random UUID</source>
        <translation>前缀为“mutex:”的键，有 TTL，值为随机 UUID</translation>
    </message>
    <message>
        <source>a random UUID in a key whose name contains &quot;quartz&quot; and ends in &quot;lock&quot;</source>
        <translation>名称含 quartz 且以 lock 结尾，值为随机 UUID</translation>
    </message>
    <message>
        <source>a key with the Hangfire prefix that has a TTL and contains a UUID</source>
        <translation>带 Hangfire 前缀、有 TTL 且包含 UUID 的键</translation>
    </message>
    <message>
        <source>an asynq unique-task key with a TTL</source>
        <translation>asynq 唯一任务的键，有 TTL</translation>
    </message>
    <message>
        <source>an empty value in a key whose name ends in &quot;_lock&quot;</source>
        <translation>值为空，名称以 _lock 结尾</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 16 random bytes encoded as padded base64</source>
        <translation>键有 TTL，值为 16 个随机字节（带填充的 base64 编码）</translation>
    </message>
    <message>
        <source>a version 1 UUID written as 32 hexadecimal digits</source>
        <translation>以 32 位十六进制数字表示的版本 1 UUID</translation>
    </message>
    <message>
        <source>a process ID and a timestamp in the php-redis-lock format</source>
        <translation>php-redis-lock 格式的进程 ID 和时间戳</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;redlock:&quot; that contains a random UUID (RedLock.net or pottery)</source>
        <translation>前缀为“redlock:”且包含随机 UUID 的键（RedLock.net 或 pottery）</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;redlock:&quot; that contains a random UUID (pottery or RedLock.net)</source>
        <translation>前缀为“redlock:”且包含随机 UUID 的键（pottery 或 RedLock.net）</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 20 alphanumeric characters</source>
        <translation>有 TTL 且包含 20 个字母或数字的键</translation>
    </message>
    <message>
        <source>a session hash with a positive `lock` field and a `pid` field that identifies the host and process</source>
        <translation>会话哈希，其 `lock` 字段为正数，`pid` 字段标识主机和进程</translation>
    </message>
    <message>
        <source>a task or resource key that has no TTL and contains the name of a Pulp worker</source>
        <translation>任务键或资源键，没有 TTL，值包含 Pulp 工作进程名称</translation>
    </message>
    <message>
        <source>a set of workers in a key prefixed with `pulp:resource_lock:`</source>
        <translation>工作进程集合（键名前缀为 `pulp:resource_lock:`）</translation>
    </message>
    <message>
        <source>a key prefixed with `query_hash_job:` that contains a job ID</source>
        <translation>前缀为 `query_hash_job:` 且包含作业 ID 的键</translation>
    </message>
    <message>
        <source>a key prefixed with `pr/` that records a project, pull request and user</source>
        <translation>前缀为 `pr/` 且记录了项目、拉取请求和用户的键</translation>
    </message>
    <message>
        <source>a hash prefixed with `SEATA_ROW_LOCK_` whose `xid` field contains a global transaction ID</source>
        <translation>前缀为 `SEATA_ROW_LOCK_` 的哈希，其 `xid` 字段包含全局事务 ID</translation>
    </message>
    <message>
        <source>a key that is named after a coordinator task and contains the address of a Seata server</source>
        <translation>以协调器任务命名的键，值包含 Seata 服务器地址</translation>
    </message>
    <message>
        <source>a hash that has a TTL and fields of the form `EX:SESSION` or `SH:SESSION`</source>
        <translation>有 TTL 且字段形如 `EX:SESSION` 或 `SH:SESSION` 的哈希</translation>
    </message>
    <message>
        <source>a hash that has a TTL and contains only fields of the form `SH:SESSION`</source>
        <translation>有 TTL 的哈希，所有字段均形如 `SH:SESSION`</translation>
    </message>
    <message>
        <source>a key that has a TTL and a name ending in `_#RL#`</source>
        <translation>名称以 `_#RL#` 结尾，且有 TTL</translation>
    </message>
    <message>
        <source>a list prefixed with `limit_fetch:probed:` that contains one process ID per permit</source>
        <translation>前缀为 `limit_fetch:probed:` 的列表，每个许可对应一个进程 ID</translation>
    </message>
    <message>
        <source>a key in the `lonely_job:` namespace that contains an expiry time</source>
        <translation>`lonely_job:` 命名空间中包含过期时间的键</translation>
    </message>
    <message>
        <source>a job key that contains a worker ID and counter in BullMQ&apos;s format</source>
        <translation>作业键，包含 BullMQ 格式的工作进程 ID 和计数器</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains a machine name, process ID and GUID in DistributedLock&apos;s format</source>
        <translation>键有 TTL，包含 DistributedLock 格式的机器名、进程 ID 和 GUID</translation>
    </message>
    <message>
        <source>a sorted set that has a TTL and contains MACHINE_PID_GUID members with expiry times</source>
        <translation>有 TTL 的有序集合，包含 MACHINE_PID_GUID 成员及其过期时间</translation>
    </message>
    <message>
        <source>a sorted set that contains MACHINE_PID_GUID members with expiry times, but has no TTL</source>
        <translation>有序集合，包含 MACHINE_PID_GUID 成员及其过期时间，但没有 TTL</translation>
    </message>
    <message>
        <source>a key with a 16-letter value, a TTL and a lock-like name</source>
        <translation>键名符合锁的特征，有 TTL，值为 16 个字母</translation>
    </message>
    <message>
        <source>a key with a 16-letter value, a lock-like name, and a TTL that includes go-zero&apos;s extra 500 ms</source>
        <translation>键名符合锁的特征，值为 16 个字母，且 TTL 包含 go-zero 附加的 500 毫秒</translation>
    </message>
    <message>
        <source>a key with a 16-letter value and a TTL</source>
        <translation>值为 16 个字母且有 TTL 的键</translation>
    </message>
    <message>
        <source>fields named NAME.lock.LOCK in Huey&apos;s results hash</source>
        <translation>Huey 结果哈希中名为 NAME.lock.LOCK 的字段</translation>
    </message>
    <message>
        <source>a key that is named like a Laravel lock and contains 16 alphanumeric characters</source>
        <translation>键名符合 Laravel 锁的命名，值为 16 位字母或数字</translation>
    </message>
    <message>
        <source>a key that has a Laravel prefix and contains 16 alphanumeric characters</source>
        <translation>键有 Laravel 前缀，值为 16 位字母或数字</translation>
    </message>
    <message>
        <source>a key that has a Laravel prefix and a TTL, and contains 20 alphanumeric characters (Redis::funnel)</source>
        <translation>键有 Laravel 前缀和 TTL，值为 20 位字母或数字（Redis::funnel）</translation>
    </message>
    <message>
        <source>a key that has a TTL and a lock-like name, and contains 16 alphanumeric characters</source>
        <translation>键名符合锁的特征，有 TTL，值为 16 位字母或数字</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 16 alphanumeric characters</source>
        <translation>有 TTL 且包含 16 个字母或数字的键</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;lock:owner:&apos; that contains a host name and process ID</source>
        <translation>键以“lock:owner:”开头，包含主机名和进程 ID</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;lock.&apos; whose 13-digit value matches its expiry time</source>
        <translation>键以“lock.”开头，其 13 位数字值与过期时间一致</translation>
    </message>
    <message>
        <source>the timestamp and node ID in a version 1 UUID</source>
        <translation>版本 1 UUID 中的时间戳和节点 ID</translation>
    </message>
    <message>
        <source>the host and process ID in the token</source>
        <translation>令牌中的主机和进程 ID</translation>
    </message>
    <message>
        <source>a timestamp and host name in ShedLock&apos;s format</source>
        <translation>ShedLock 格式的时间戳和主机名</translation>
    </message>
    <message>
        <source>the key name suggests work in progress, and the value identifies a holder</source>
        <translation>键名表明有工作正在进行，且值标识了持有者</translation>
    </message>
    <message>
        <source>the key name suggests work in progress</source>
        <translation>键名表明有工作正在进行</translation>
    </message>
    <message>
        <source>the key name indicates a lock, and the value describes its holder or purpose</source>
        <translation>名称表明这是锁，且值描述了其持有者或用途</translation>
    </message>
    <message>
        <source>the value indicates a locked state, and the key has a TTL</source>
        <translation>值表明该键已锁定，且键有 TTL</translation>
    </message>
    <message>
        <source>the value identifies a host and a process</source>
        <translation>该值标识了主机和进程</translation>
    </message>
    <message>
        <source>the key name indicates a job or an exclusive role, and the key has a TTL</source>
        <translation>名称表明这是作业或独占角色，且键有 TTL</translation>
    </message>
    <message>
        <source>the key name indicates an operation, and the key has a TTL</source>
        <translation>名称表明这是一项操作，且键有 TTL</translation>
    </message>
    <message>
        <source>the key name indicates a collection of locks, and each field contains a token</source>
        <translation>键名表明这是一组锁，且每个字段都包含令牌</translation>
    </message>
    <message>
        <source>a key that has a short TTL and contains a single token with a hold count</source>
        <translation>TTL 较短的键，包含一个令牌及其持有计数</translation>
    </message>
    <message>
        <source>the key name indicates a lock, and one of the hash fields identifies the holder</source>
        <translation>名称表明这是锁，且哈希的某个字段指明了持有者</translation>
    </message>
    <message>
        <source>a key that has a TTL and a lock-like name, and contains 16 random bytes encoded as base64url</source>
        <translation>键名符合锁的特征，有 TTL，值为 16 个随机字节（base64url 编码）</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 16 random bytes encoded as base64url</source>
        <translation>键有 TTL，值为 16 个随机字节（base64url 编码）</translation>
    </message>
    <message>
        <source>a hash named rql:lock:NAME with the fields acq_id, hst_id, ts and ini_ttl</source>
        <translation>名为 rql:lock:NAME 的哈希，含 acq_id、hst_id、ts 和 ini_ttl</translation>
    </message>
    <message>
        <source>a hash named rql:lock:NAME with the fields acq_id, ts and ini_ttl</source>
        <translation>名为 rql:lock:NAME 的哈希，含 acq_id、ts 和 ini_ttl</translation>
    </message>
    <message>
        <source>the process, thread and fiber IDs in the acquirer ID</source>
        <translation>获取者 ID 中的进程、线程和纤程 ID</translation>
    </message>
    <message>
        <source>a sorted set named semaphore:NAME that has a TTL and contains UUIDs with their acquisition times</source>
        <translation>名为 semaphore:NAME 且有 TTL 的有序集合，包含 UUID 及其获取时间</translation>
    </message>
    <message>
        <source>a hash that has a TTL and a single CLIENT_UUID:THREAD field with a hold count</source>
        <translation>有 TTL 的哈希，仅有一个 CLIENT_UUID:THREAD 字段，其值为持有计数</translation>
    </message>
    <message>
        <source>a hash that has a single CLIENT_UUID:THREAD field with a hold count, but lacks the TTL that Redisson sets</source>
        <translation>哈希仅有一个 CLIENT_UUID:THREAD 字段（值为持有计数），但缺少 Redisson 通常会设置的 TTL</translation>
    </message>
    <message>
        <source>a key that is named like a Redisson latch, stores a number and has no TTL</source>
        <translation>键名符合 Redisson 闭锁的命名，值为数字，没有 TTL</translation>
    </message>
    <message>
        <source>the Redisson client ID, which is the same for all locks held by one process</source>
        <translation>Redisson 客户端 ID（同一进程持有的所有锁共用此 ID）</translation>
    </message>
    <message>
        <source>the Java thread ID that follows the Redisson client ID</source>
        <translation>Redisson 客户端 ID 之后的 Java 线程 ID</translation>
    </message>
    <message>
        <source>the Redisson transaction ID that follows the thread ID</source>
        <translation>线程 ID 之后的 Redisson 事务 ID</translation>
    </message>
    <message>
        <source>a sorted set named {NAME}:timeout that contains 16-byte permit IDs with their expiry times</source>
        <translation>名为 {NAME}:timeout 的有序集合，包含 16 字节的许可 ID 及其过期时间</translation>
    </message>
    <message>
        <source>the waiter queue of a fair lock that has no holder; the first waiter is blocking all the others</source>
        <translation>公平锁的等待队列（该锁没有持有者）；第一个等待者阻塞了其他所有等待者</translation>
    </message>
    <message>
        <source>a number in a key named HASH:semaphore, which is how Redisson stores the semaphores of a map</source>
        <translation>键名为 HASH:semaphore，值为数字（Redisson 以这种方式存储 Map 的信号量）</translation>
    </message>
    <message>
        <source>a key that has a TTL and a lock-like name, and contains 20 random bytes</source>
        <translation>键名符合锁的特征，有 TTL，值为 20 个随机字节</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 20 random bytes</source>
        <translation>有 TTL 且包含 20 个随机字节的键</translation>
    </message>
    <message>
        <source>a hash named NAME:GRABBED that stores tokens and their acquisition times</source>
        <translation>名为 NAME:GRABBED 的哈希，保存令牌及其获取时间</translation>
    </message>
    <message>
        <source>a hash named uniquejobs:DIGEST:LOCKED that stores job IDs</source>
        <translation>名为 uniquejobs:DIGEST:LOCKED 的哈希，保存作业 ID</translation>
    </message>
    <message>
        <source>a hash named PREFIX:DIGEST:LOCKED that stores Sidekiq job IDs, each with a timestamp or description</source>
        <translation>名为 PREFIX:DIGEST:LOCKED 的哈希，保存 Sidekiq 作业 ID，每个 ID 附带时间戳或描述</translation>
    </message>
    <message>
        <source>a key named REGISTRY:PATH that contains a random UUID</source>
        <translation>名为 REGISTRY:PATH 的键，包含随机 UUID</translation>
    </message>
    <message>
        <source>a sorted set that has a TTL and contains 32-byte tokens in base64 (or the __write__ marker) with expiry times</source>
        <translation>有 TTL 的有序集合，包含 base64 编码的 32 字节令牌（或 __write__ 标记）及其过期时间</translation>
    </message>
    <message>
        <source>a sorted set that contains 32-byte tokens in base64 (or the __write__ marker) with expiry times, but has no TTL</source>
        <translation>有序集合，包含 base64 编码的 32 字节令牌（或 __write__ 标记）及其过期时间，但没有 TTL</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains 32 hexadecimal digits</source>
        <translation>有 TTL 且包含 32 位十六进制数字的键</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;lock:&quot; that contains 16 alphanumeric characters and has Foundatio&apos;s default TTL of 20 minutes</source>
        <translation>键以“lock:”开头，值为 16 位字母或数字，TTL 为 Foundatio 默认的 20 分钟</translation>
    </message>
    <message>
        <source>a key that has a TTL and contains a random UUID</source>
        <translation>有 TTL 且包含随机 UUID 的键</translation>
    </message>
    <message>
        <source>a cache record whose name contains `LOCKED_RECORD_INFO_`</source>
        <translation>名称包含 `LOCKED_RECORD_INFO_` 的缓存记录</translation>
    </message>
    <message>
        <source>a key prefixed with `framework/crontab-` that has a TTL and contains a task name</source>
        <translation>键以 `framework/crontab-` 开头，有 TTL 且包含任务名称</translation>
    </message>
    <message>
        <source>a MessagePack list of acquisition times and tokens</source>
        <translation>由加锁时间和令牌组成的 MessagePack 列表</translation>
    </message>
    <message>
        <source>a hash that has a TTL and a sequence number in the field `index`</source>
        <translation>有 TTL 的哈希，其 `index` 字段为序号</translation>
    </message>
    <message>
        <source>the contents of a serialized value</source>
        <translation>序列化值的内容</translation>
    </message>
    <message>
        <source>a key in Nextcloud&apos;s format, PREFIX/lockfiles/HASH, that stores a reader count or the word &apos;exclusive&apos;</source>
        <translation>Nextcloud 格式（PREFIX/lockfiles/HASH）的键，保存读者计数或“exclusive”</translation>
    </message>
    <message>
        <source>a hash whose name is `lockf` or `lockp` followed by an inode number, and whose fields identify the session and lock owner</source>
        <translation>哈希，键名为 `lockf` 或 `lockp` 后接 inode 编号，其字段标识会话和锁持有者</translation>
    </message>
    <message>
        <source>the value indicates a locked state</source>
        <translation>值表示已锁定状态</translation>
    </message>
    <message>
        <source>a sorted set of running queries for one PostHog team or organization</source>
        <translation>有序集合，记录某个 PostHog 团队或组织正在运行的查询</translation>
    </message>
    <message>
        <source>a key prefixed with `api:workflow:engine:` that has a TTL and is named after a workflow run</source>
        <translation>前缀为 `api:workflow:engine:` 的键，有 TTL，以工作流运行 ID 命名</translation>
    </message>
    <message>
        <source>a key prefixed with `rsshub:path-requested:` whose value is 1</source>
        <translation>前缀为 `rsshub:path-requested:` 且值为 1 的键</translation>
    </message>
    <message>
        <source>a hash of the users who are working on one PYBOSSA task</source>
        <translation>哈希，记录正在处理某个 PYBOSSA 任务的用户</translation>
    </message>
    <message>
        <source>the value is the time at which the key expires</source>
        <translation>值是该键的过期时间</translation>
    </message>
    <message>
        <source>a key prefixed with `rails:bolt:` that has a TTL</source>
        <translation>前缀为 `rails:bolt:` 且带有 TTL 的键</translation>
    </message>
    <message>
        <source>a key prefixed with `CNPMCORE_L_` that contains an expiry time</source>
        <translation>前缀为 `CNPMCORE_L_` 且值为过期时间的键</translation>
    </message>
    <message>
        <source>a key that is named `__RW__RESOURCE.wlock` and contains `locked`</source>
        <translation>名为 `__RW__RESOURCE.wlock` 且值为 `locked` 的键</translation>
    </message>
    <message>
        <source>a cache entry prefixed with `_UpdateLock_`</source>
        <translation>前缀为 `_UpdateLock_` 的缓存条目</translation>
    </message>
    <message>
        <source>the job&apos;s name, as stored by the library</source>
        <translation>锁组件存储的任务名称</translation>
    </message>
    <message>
        <source>an ISO 8601 timestamp in the token</source>
        <translation>令牌中的 ISO 8601 时间戳</translation>
    </message>
    <message>
        <source>a lock-like name and value, but no TTL</source>
        <translation>名称和值符合锁的特征，但没有 TTL</translation>
    </message>
    <message>
        <source>a random UUID in a key with the suffix of a Bull job lock</source>
        <translation>键名后缀与 Bull 作业锁相同，值为随机 UUID</translation>
    </message>
    <message>
        <source>a set named NAME.readers that contains MACHINE_PID_GUID members and has a TTL</source>
        <translation>名为 NAME.readers 的集合，成员为 MACHINE_PID_GUID，并且有 TTL</translation>
    </message>
    <message>
        <source>a set named NAME.readers that contains MACHINE_PID_GUID members but has no TTL</source>
        <translation>名为 NAME.readers 的集合，成员为 MACHINE_PID_GUID，但没有 TTL</translation>
    </message>
    <message>
        <source>a key prefixed with &apos;lock:owner:&apos; that has no TTL and contains a host name and process ID</source>
        <translation>键以“lock:owner:”开头，包含主机名和进程 ID，没有 TTL</translation>
    </message>
    <message>
        <source>a sorted set with &apos;semaphore:&apos; in its name that has a TTL and contains UUIDs with their acquisition times</source>
        <translation>名称含“semaphore:”且有 TTL 的有序集合，包含 UUID 及其获取时间</translation>
    </message>
    <message>
        <source>a lock-like key named REGISTRY:PATH that contains a random UUID and has a TTL of at most 60 s</source>
        <translation>名为 REGISTRY:PATH 的键，符合锁的特征，值为随机 UUID，TTL 不超过 60 秒</translation>
    </message>
    <message>
        <source>a lock-like key named REGISTRY:PATH that contains a random UUID</source>
        <translation>名为 REGISTRY:PATH 的键，符合锁的特征，值为随机 UUID</translation>
    </message>
    <message>
        <source>the key name indicates a lock, and each element appears to identify a holder</source>
        <translation>键名表明这是锁，且每个元素都形似持有者标识</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;l:&quot; that has a TTL and contains a version 4 UUID (32 hexadecimal digits)</source>
        <translation>前缀为“l:”的键，有 TTL，值为版本 4 UUID（32 位十六进制数字）</translation>
    </message>
    <message>
        <source>a hash that stores a neural network and has the fields `lock` and `hostname`</source>
        <translation>存储神经网络的哈希，含有 `lock` 和 `hostname` 字段</translation>
    </message>
    <message>
        <source>specified by the user</source>
        <translation>由用户指定</translation>
    </message>
    <message>
        <source>the key was specified by the user and has a TTL</source>
        <translation>该键由用户指定，且有 TTL</translation>
    </message>
    <message>
        <source>the key was specified by the user and looks like a semaphore: it stores a number and has no TTL</source>
        <translation>该键由用户指定，且看起来像信号量：保存一个数字，没有 TTL</translation>
    </message>
    <message>
        <source>a binary key with a queue-lock or task-lock prefix and an expiry time as its value</source>
        <translation>键名为二进制数据，带有队列锁或任务锁前缀，值为过期时间</translation>
    </message>
    <message>
        <source>a key with a TTL, prefixed with `send_email_notif_` followed by an issue ID</source>
        <translation>键名以 `send_email_notif_` 加 issue ID 开头，且有 TTL</translation>
    </message>
    <message>
        <source>a cache entry with a nopCommerce task type as both its name and its value</source>
        <translation>名称和值均为 nopCommerce 任务类型名的缓存条目</translation>
    </message>
    <message>
        <source>the value records who acquired the lock, or when</source>
        <translation>值记录了加锁者或加锁时间</translation>
    </message>
    <message>
        <source>the field contains a Huey lock name</source>
        <translation>字段中包含 Huey 锁名称</translation>
    </message>
    <message>
        <source>the key&apos;s name, type and value match this library&apos;s format</source>
        <translation>键的名称、类型和值符合此锁组件的格式</translation>
    </message>
    <message>
        <source>the key was specified by the user and has a TTL and a token-like value</source>
        <translation>该键由用户指定，有 TTL，且值形似令牌</translation>
    </message>
    <message>
        <source>a key that has a short TTL and stores a flag</source>
        <translation>值为标志位，且 TTL 较短</translation>
    </message>
    <message>
        <source>a key that has a TTL and a lock-like name, and contains 16 random bytes (base64url) followed by text</source>
        <translation>键名符合锁的特征，有 TTL，值为 16 个随机字节（base64url 编码）后接文本</translation>
    </message>
    <message>
        <source>the families file declares a lock group with this name</source>
        <translation>锁组件文件声明了包含此名称的锁分组</translation>
    </message>
    <message>
        <source>a Unix timestamp in the token</source>
        <translation>令牌中的 Unix 时间戳</translation>
    </message>
    <message>
        <source>a key that is named like the mutex of Laravel&apos;s scheduler and contains a serialized true</source>
        <translation>键名符合 Laravel 调度器的互斥锁，且值为序列化的 true</translation>
    </message>
    <message>
        <source>a key prefixed with &quot;rq:scheduler-lock:&quot; that contains a process ID or the scheduler&apos;s name</source>
        <translation>以“rq:scheduler-lock:”开头、包含进程 ID 或调度器名称的键</translation>
    </message>
    <message>
        <source>Sidekiq&apos;s `process_cleanup` key with a TTL</source>
        <translation>带有 TTL 的 Sidekiq `process_cleanup` 键</translation>
    </message>
    <message>
        <source>a random UUID in a job key of Bull, or of BullMQ&apos;s Elixir worker</source>
        <translation>Bull 或 BullMQ Elixir 工作进程的任务键中包含随机 UUID</translation>
    </message>
    <message>
        <source>a key with &quot;:scheduler-lock:&quot; that has a TTL and contains a version 4 UUID (32 hexadecimal digits)</source>
        <translation>名称含“:scheduler-lock:”、带有 TTL 且包含第 4 版 UUID（32 位十六进制数字）的键</translation>
    </message>
</context>
<context>
    <name>lockscope::RunView</name>
    <message>
        <source>Throughput</source>
        <translation>吞吐量</translation>
    </message>
    <message>
        <source>sections/s</source>
        <translation>临界区/秒</translation>
    </message>
    <message>
        <source>Acquire, ms</source>
        <translation>加锁（毫秒）</translation>
    </message>
    <message>
        <source>p50</source>
        <translation>p50</translation>
    </message>
    <message>
        <source>p99</source>
        <translation>p99</translation>
    </message>
    <message>
        <source>Contention</source>
        <translation>争用</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>refused/s</source>
        <translation>拒绝/秒</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Previous violation (P)</source>
        <translation>上一个违规（P）</translation>
    </message>
    <message>
        <source>Next violation (N)</source>
        <translation>下一个违规（N）</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/秒</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 个在等待</translation>
    </message>
    <message>
        <source>None so far.</source>
        <translation>目前没有。</translation>
    </message>
    <message numerus="yes">
        <source>%1 sections</source>
        <translation>
            <numerusform>%1 个临界区</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Fencing blocked %1 stale writes.</source>
        <translation>
            <numerusform>防护令牌阻止了 %1 次过期写入。</numerusform>
        </translation>
    </message>
    <message>
        <source>No keys were left behind.</source>
        <translation>没有遗留任何键。</translation>
    </message>
    <message>
        <source>Seed %1.</source>
        <translation>种子 %1。</translation>
    </message>
    <message>
        <source>Critical sections entered per second</source>
        <translation>每秒进入临界区的次数</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>放大 (+)</translation>
    </message>
    <message>
        <source>Zoom out (−)</source>
        <translation>缩小 (−)</translation>
    </message>
    <message>
        <source>Preparing servers, connections and clients…</source>
        <translation>正在准备服务器、连接和客户端…</translation>
    </message>
    <message>
        <source>None detected.</source>
        <translation>未检测到。</translation>
    </message>
    <message>
        <source>Checking linearizability…</source>
        <translation>正在检查线性一致性…</translation>
    </message>
    <message>
        <source>The run was stopped early.</source>
        <translation>运行已提前停止。</translation>
    </message>
    <message>
        <source>This is not proof of safety. The result applies only to this load, these faults and this seed.</source>
        <translation>这并不能证明锁是安全的。该结果仅适用于本次的负载、故障和随机种子。</translation>
    </message>
    <message>
        <source>Median and p99 latency of successful acquisition attempts</source>
        <translation>成功加锁的延迟中位数和 p99</translation>
    </message>
    <message>
        <source>No violations so far in %1.</source>
        <translation>到目前为止，%1中未出现违规。</translation>
    </message>
    <message>
        <source>Follow the latest data (End)</source>
        <translation>跟随最新数据 (End)</translation>
    </message>
    <message>
        <source>The adapter failed: %1</source>
        <translation>适配器出错：%1</translation>
    </message>
    <message>
        <source>The run was stopped before any load was generated.</source>
        <translation>运行在产生负载之前已停止。</translation>
    </message>
    <message>
        <source>Anti-pattern: %1 %2</source>
        <translation>反模式：%1 %2</translation>
    </message>
    <message>
        <source>Clients waiting: %1 of %2. Clients holding a lock: %3.</source>
        <translation>等待中的客户端：%1 / %2。持有锁的客户端：%3。</translation>
    </message>
    <message>
        <source>Safety violation: %1 detected in %2.</source>
        <translation>发现安全性违规：%2中出现 %1。</translation>
    </message>
    <message>
        <source>Number of waiting clients, and failed attempts per second (lock already held)</source>
        <translation>等待锁的客户端数，以及每秒因锁已被持有而失败的尝试次数</translation>
    </message>
    <message>
        <source>The lock service&apos;s replies are inconsistent with every possible ordering of these operations: %1.</source>
        <translation>以下操作无论如何排序，都与锁服务的响应不一致：%1。</translation>
    </message>
    <message>
        <source>This strategy is unsafe, but this load did not provoke its bug. Click Load example.</source>
        <translation>此策略不安全，但当前负载未触发其缺陷。请点击“加载示例”。</translation>
    </message>
    <message>
        <source>Select a strategy and a load, then click Start.

The lab first checks the lock for common mistakes. Then it runs virtual clients that compete for the lock, injects the selected faults, and checks every critical section.</source>
        <translation>选择策略和负载，然后点击“开始”。

实验室先检查锁是否有常见错误，然后运行争用该锁的虚拟客户端，注入所选故障，并检查每个临界区。</translation>
    </message>
    <message>
        <source>The server may be blocked or stopped. Try a longer timeout.</source>
        <translation>服务器可能被阻塞或已停止。请尝试更长的超时时间。</translation>
    </message>
    <message>
        <source>Checking the lock: %1 of %2 finished…</source>
        <translation>正在检查锁：已完成 %1 项，共 %2 项…</translation>
    </message>
    <message>
        <source>Load: %1</source>
        <translation>负载：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::SafetySettings</name>
    <message>
        <source>%1:%2: unknown limit &apos;%3&apos; (expected maximum-locks-per-act)</source>
        <translation>%1:%2：未知的限制“%3”（应为 maximum-locks-per-act）</translation>
    </message>
    <message>
        <source>%1:%2: maximum-locks-per-act must be a number, 1 or greater</source>
        <translation>%1:%2：maximum-locks-per-act 必须是不小于 1 的数字</translation>
    </message>
</context>
<context>
    <name>lockscope::SaveDialog</name>
    <message>
        <source>Nothing was saved. %1.</source>
        <translation>未保存任何内容。%1。</translation>
    </message>
</context>
<context>
    <name>lockscope::SaveFile</name>
    <message>
        <source>%1 (process %2)</source>
        <translation>%1（进程 %2）</translation>
    </message>
    <message>
        <source>the file belongs to %1, and you do not have permission to change it</source>
        <translation>该文件属于 %1，您没有更改权限</translation>
    </message>
    <message>
        <source>the file is write-protected</source>
        <translation>该文件已被写保护</translation>
    </message>
    <message>
        <source>the folder belongs to %1, and you do not have permission to write there</source>
        <translation>该文件夹属于 %1，您没有写入权限</translation>
    </message>
    <message>
        <source>the folder is read-only</source>
        <translation>该文件夹为只读</translation>
    </message>
    <message>
        <source>no space is left on the disk</source>
        <translation>磁盘空间不足</translation>
    </message>
    <message>
        <source>the file system is read-only</source>
        <translation>文件系统为只读</translation>
    </message>
    <message>
        <source>the folder %1 does not exist</source>
        <translation>文件夹 %1 不存在</translation>
    </message>
    <message>
        <source>the path is a folder</source>
        <translation>该路径是文件夹</translation>
    </message>
    <message>
        <source>the file is a mount point and cannot be replaced; mount its folder instead</source>
        <translation>该文件是挂载点，无法替换；请改为挂载其所在的文件夹</translation>
    </message>
    <message>
        <source>the path is a symbolic link that points to itself</source>
        <translation>该路径是指向自身的符号链接</translation>
    </message>
    <message>
        <source>the file is locked by another program</source>
        <translation>该文件已被其他程序锁定</translation>
    </message>
    <message>
        <source>the file is locked by %1 (process %2 on %3)</source>
        <translation>该文件已被 %1 锁定（%3 上的进程 %2）</translation>
    </message>
    <message>
        <source>the file cannot be locked</source>
        <translation>无法锁定该文件</translation>
    </message>
    <message>
        <source>the operating system does not allow the file to be replaced</source>
        <translation>操作系统不允许替换该文件</translation>
    </message>
    <message>
        <source>your disk quota has been exceeded</source>
        <translation>已超出您的磁盘配额</translation>
    </message>
    <message>
        <source>the file size limit (ulimit -f) was reached, so no more data can be written</source>
        <translation>已达到文件大小限制（ulimit -f），无法再写入数据</translation>
    </message>
</context>
<context>
    <name>lockscope::SavedViews</name>
    <message>
        <source>No TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>Expires within 5 s</source>
        <translation>5 秒内过期</translation>
    </message>
    <message>
        <source>Possibly stuck</source>
        <translation>可能卡住</translation>
    </message>
    <message>
        <source>Held for over 10 minutes</source>
        <translation>持有超过 10 分钟</translation>
    </message>
</context>
<context>
    <name>lockscope::Scan</name>
    <message>
        <source>%1 behind</source>
        <translation>落后 %1</translation>
    </message>
    <message>
        <source>scanned on the replica %1 (%2)</source>
        <translation>在副本 %1 上扫描（%2）</translation>
    </message>
    <message>
        <source>scanned on the MASTER: %1</source>
        <translation>在主节点上扫描：%1</translation>
    </message>
    <message numerus="yes">
        <source>scanned on %1 replicas (worst lag: %2)</source>
        <translation>
            <numerusform>已在 %1 个副本上扫描（最大延迟：%2）</numerusform>
        </translation>
    </message>
    <message>
        <source>Locks found on a replica are confirmed on the master before they are shown. Locks that have not been replicated yet are detected through the master&apos;s notifications or by a later scan.</source>
        <translation>在副本上找到的锁会先在主节点上确认再显示。尚未复制到副本的锁会通过主节点的通知或后续扫描发现。</translation>
    </message>
    <message>
        <source>scan will run on a replica</source>
        <translation>将在副本上扫描</translation>
    </message>
    <message>
        <source>%1 of %2 shards scanned on the MASTER: %3</source>
        <translation>%2 个分片中有 %1 个在主节点上扫描：%3</translation>
    </message>
    <message>
        <source>%1 behind, last contact %2 s ago</source>
        <translation>落后 %1，上次通信是在 %2 秒前</translation>
    </message>
</context>
<context>
    <name>lockscope::ScanReplica</name>
    <message>
        <source>the server does not report the status of its replicas</source>
        <translation>服务器不报告其副本的状态</translation>
    </message>
    <message>
        <source>the master has no online replica</source>
        <translation>主节点没有在线的副本</translation>
    </message>
    <message>
        <source>%1 has not responded to its master for %2 s</source>
        <translation>%1 已有 %2 秒未响应其主节点</translation>
    </message>
    <message>
        <source>%1 is not a replica of this master</source>
        <translation>%1 不是该主节点的副本</translation>
    </message>
    <message>
        <source>%1 is disconnected from its master or resynchronizing</source>
        <translation>%1 已与主节点断开，或正在重新同步</translation>
    </message>
    <message>
        <source>%1 is lagging: it did not catch up with the master within %2</source>
        <translation>%1 存在延迟：未能在 %2内追上主节点</translation>
    </message>
</context>
<context>
    <name>lockscope::Screenshot</name>
    <message>
        <source>the scan did not complete</source>
        <translation>扫描未完成</translation>
    </message>
</context>
<context>
    <name>lockscope::Search</name>
    <message>
        <source>Searched: the held and observed locks, with their job names and fields.</source>
        <translation>已搜索：当前持有的锁和观察到的锁，以及它们的任务名和字段。</translation>
    </message>
    <message>
        <source>Searched: the held and observed locks.</source>
        <translation>已搜索：当前持有的锁和观察到的锁。</translation>
    </message>
    <message>
        <source>Also the key names and waiters&apos; channels (databases: %1).</source>
        <translation>还搜索了键名和等待者的频道（数据库：%1）。</translation>
    </message>
    <message>
        <source>Also the recording since %1.</source>
        <translation>还搜索了 %1 以来的记录。</translation>
    </message>
    <message>
        <source>There is no recording of earlier holds.</source>
        <translation>没有此前持有情况的记录。</translation>
    </message>
    <message>
        <source>No lock was seen that matches &quot;%1&quot; (%2 observed).</source>
        <translation>未发现与“%1”匹配的锁（已观察 %2）。</translation>
    </message>
    <message>
        <source>Keys that match &quot;%1&quot;:</source>
        <translation>与“%1”匹配的键：</translation>
    </message>
    <message>
        <source>Database %1 was not diagnosed. To include it, add --db all.</source>
        <translation>未诊断数据库 %1。如需诊断，请加上 --db all。</translation>
    </message>
    <message>
        <source>None of these keys was recognized as a lock. To treat one as a lock, pass its key.</source>
        <translation>这些键均未被识别为锁。如需将某个键视为锁，请传入该键。</translation>
    </message>
    <message>
        <source>The argument was taken as an exact key. To search for it as a name, use --name.</source>
        <translation>该参数被视为完整的键。如需按名称搜索，请使用 --name。</translation>
    </message>
    <message>
        <source>Not related to &quot;%1&quot; (run diagnose without an argument for details):</source>
        <translation>与“%1”无关（不带参数运行 diagnose 可查看详情）：</translation>
    </message>
    <message>
        <source>Unverified</source>
        <translation>未验证</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>held</source>
        <translation>持有中</translation>
    </message>
    <message>
        <source>possible lock</source>
        <translation>疑似锁</translation>
    </message>
    <message>
        <source>last seen held at %1</source>
        <translation>最后一次观察到被持有是在 %1</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>存在</translation>
    </message>
    <message>
        <source>not held</source>
        <translation>未持有</translation>
    </message>
    <message>
        <source>clients wait for it</source>
        <translation>有客户端在等待</translation>
    </message>
    <message>
        <source>database %1</source>
        <translation>数据库 %1</translation>
    </message>
    <message>
        <source>and at least %1 more</source>
        <translation>另有至少 %1 项</translation>
    </message>
    <message>
        <source>A matching lock is in database %1</source>
        <translation>数据库 %1 中有匹配的锁</translation>
    </message>
    <message>
        <source>not recognized as a lock</source>
        <translation>未识别为锁</translation>
    </message>
    <message>
        <source>Searching…</source>
        <translation>正在搜索…</translation>
    </message>
    <message>
        <source>The search is incomplete.</source>
        <translation>搜索不完整。</translation>
    </message>
    <message>
        <source>Job queues were only sampled.</source>
        <translation>任务队列仅做了抽样检查。</translation>
    </message>
</context>
<context>
    <name>lockscope::SearchResults</name>
    <message>
        <source>Search the recorded holders</source>
        <translation>搜索已记录的持有者</translation>
    </message>
</context>
<context>
    <name>lockscope::SecretFile</name>
    <message>
        <source>the password</source>
        <translation>密码</translation>
    </message>
    <message>
        <source>the password in %1</source>
        <translation>%1 中的密码</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 为空</translation>
    </message>
    <message>
        <source>%1 begins or ends with a space</source>
        <translation>%1 以空格开头或结尾</translation>
    </message>
    <message>
        <source>%1 contains an invisible character</source>
        <translation>%1 包含不可见字符</translation>
    </message>
    <message>
        <source>%1 is enclosed in quotes, and the quotes were sent as part of the value</source>
        <translation>%1 两端带有引号，引号已作为值的一部分发送</translation>
    </message>
    <message>
        <source>the first line is empty; the value must be on the first line</source>
        <translation>第一行为空；值必须写在第一行</translation>
    </message>
    <message>
        <source>%1 is not valid UTF-8; save the file with UTF-8 encoding</source>
        <translation>%1 不是有效的 UTF-8；请以 UTF-8 编码保存文件</translation>
    </message>
</context>
<context>
    <name>lockscope::SecretStore</name>
    <message>
        <source>the keychain is locked; unlock it and try again</source>
        <translation>密钥环已锁定；请解锁后重试</translation>
    </message>
    <message>
        <source>no keychain (Secret Service) is running</source>
        <translation>没有正在运行的密钥环（Secret Service）</translation>
    </message>
    <message>
        <source>the keychain has no password for this connection</source>
        <translation>密钥环中没有此连接的密码</translation>
    </message>
    <message>
        <source>the keychain timed out; it may be waiting to be unlocked</source>
        <translation>密钥环响应超时，可能正在等待解锁</translation>
    </message>
    <message>
        <source>the keychain is unavailable because libsecret is not installed</source>
        <translation>未安装 libsecret，因此密钥环不可用</translation>
    </message>
    <message>
        <source>keychain error: %1</source>
        <translation>密钥环错误：%1</translation>
    </message>
    <message>
        <source>the keychain is not responding</source>
        <translation>密钥环没有响应</translation>
    </message>
    <message>
        <source>this build of Lockscope has no keychain support</source>
        <translation>此版本的 Lockscope 在构建时未包含密钥环支持</translation>
    </message>
</context>
<context>
    <name>lockscope::SentActsQuestion</name>
    <message>
        <source>Waiting for replies</source>
        <translation>正在等待响应</translation>
    </message>
    <message numerus="yes">
        <source>Actions on %Ln locks are still in progress:</source>
        <translation>
            <numerusform>对 %Ln 个锁的操作仍在进行：</numerusform>
        </translation>
    </message>
    <message>
        <source>If you continue now, you will not see the results.</source>
        <translation>如果现在继续，您将看不到结果。</translation>
    </message>
    <message>
        <source>C&amp;ontinue anyway</source>
        <translation>仍然继续(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Wait for the reply</source>
        <translation>等待响应(&amp;W)</translation>
    </message>
</context>
<context>
    <name>lockscope::ServerPage</name>
    <message>
        <source>replicas: %1</source>
        <translation>副本：%1</translation>
    </message>
    <message>
        <source>locks are not evicted</source>
        <translation>锁不会被淘汰</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1，上限 %2</translation>
    </message>
    <message>
        <source>%1, no limit</source>
        <translation>%1，无上限</translation>
    </message>
    <message>
        <source>keys evicted: %1</source>
        <translation>已淘汰的键：%1</translation>
    </message>
    <message>
        <source>blocked: %1</source>
        <translation>阻塞：%1</translation>
    </message>
    <message>
        <source> (flags %1)</source>
        <translation>（标志 %1）</translation>
    </message>
    <message>
        <source>keyspace notifications</source>
        <translation>键空间通知</translation>
    </message>
    <message>
        <source>client tracking</source>
        <translation>客户端跟踪</translation>
    </message>
    <message>
        <source>the server does not permit CLIENT LIST</source>
        <translation>服务器不允许执行 CLIENT LIST</translation>
    </message>
    <message numerus="yes">
        <source>partial: %1 locks so far</source>
        <translation>
            <numerusform>不完整：目前 %1 个锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 keys</source>
        <translation>
            <numerusform>%1 / %2 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>none open</source>
        <translation>无</translation>
    </message>
    <message>
        <source>open since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message numerus="yes">
        <source>Last %n minutes</source>
        <translation>
            <numerusform>最近 %n 分钟</numerusform>
        </translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>暂停</translation>
    </message>
    <message>
        <source>Completeness</source>
        <translation>完整性</translation>
    </message>
    <message>
        <source>Address:</source>
        <translation>地址：</translation>
    </message>
    <message>
        <source>Version:</source>
        <translation>版本：</translation>
    </message>
    <message>
        <source>Role:</source>
        <translation>角色：</translation>
    </message>
    <message>
        <source>Memory policy:</source>
        <translation>内存策略：</translation>
    </message>
    <message>
        <source>Memory:</source>
        <translation>内存：</translation>
    </message>
    <message>
        <source>Clients:</source>
        <translation>客户端：</translation>
    </message>
    <message>
        <source>Round trip:</source>
        <translation>往返时间：</translation>
    </message>
    <message>
        <source>Gap:</source>
        <translation>缺口：</translation>
    </message>
    <message>
        <source>Connections:</source>
        <translation>连接：</translation>
    </message>
    <message>
        <source>To verify:</source>
        <translation>待核实：</translation>
    </message>
    <message>
        <source>Events:</source>
        <translation>事件：</translation>
    </message>
    <message>
        <source>Lock libraries seen</source>
        <translation>检测到的锁组件</translation>
    </message>
    <message>
        <source>Lock events</source>
        <translation>锁事件</translation>
    </message>
    <message>
        <source>Round trip</source>
        <translation>往返时间</translation>
    </message>
    <message>
        <source>paused at %1</source>
        <translation>暂停于 %1</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
    <message>
        <source>%1, db %2</source>
        <translation>%1，数据库 %2</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 commands/s, %2/s</source>
        <translation>%1 条命令/秒，%2/秒</translation>
    </message>
    <message>
        <source>The server does not permit SCRIPT EXISTS.</source>
        <translation>服务器不允许执行 SCRIPT EXISTS。</translation>
    </message>
    <message>
        <source>on the master</source>
        <translation>在主节点上</translation>
    </message>
    <message>
        <source>Scan:</source>
        <translation>扫描：</translation>
    </message>
    <message>
        <source>uptime %1</source>
        <translation>已运行 %1</translation>
    </message>
    <message>
        <source>%1 commands/s in total</source>
        <translation>合计 %1 条命令/秒</translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation>尚未检查</translation>
    </message>
    <message numerus="yes">
        <source>complete: %1 locks, last scan finished %2 ago</source>
        <translation>
            <numerusform>完整：%1 个锁，上次扫描结束于 %2前</numerusform>
        </translation>
    </message>
    <message>
        <source>currently unlimited</source>
        <translation>目前没有限制</translation>
    </message>
    <message>
        <source>Server details</source>
        <translation>服务器详情</translation>
    </message>
    <message>
        <source>Time range of the plots</source>
        <translation>图表的时间范围</translation>
    </message>
    <message>
        <source>Scan progress</source>
        <translation>扫描进度</translation>
    </message>
    <message>
        <source>Lockscope load</source>
        <translation>Lockscope 负载</translation>
    </message>
    <message>
        <source>Lock list:</source>
        <translation>锁列表：</translation>
    </message>
    <message>
        <source>Progress:</source>
        <translation>进度：</translation>
    </message>
    <message>
        <source>Change detection:</source>
        <translation>变更检测：</translation>
    </message>
    <message>
        <source>Current:</source>
        <translation>当前：</translation>
    </message>
    <message>
        <source>Budget:</source>
        <translation>预算：</translation>
    </message>
    <message>
        <source>Lock libraries that have used this server</source>
        <translation>使用过此服务器的锁组件</translation>
    </message>
    <message>
        <source>Commands sent</source>
        <translation>已发送的命令</translation>
    </message>
    <message>
        <source>Bytes sent and received</source>
        <translation>已收发的字节数</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>继续</translation>
    </message>
    <message>
        <source>%1 since startup</source>
        <translation>启动以来 %1</translation>
    </message>
    <message>
        <source>scan %1 in progress: %2</source>
        <translation>第 %1 次扫描进行中：%2</translation>
    </message>
    <message>
        <source>No metrics yet. Metrics appear one second after Lockscope connects.</source>
        <translation>暂无指标。Lockscope 连接一秒后会显示指标。</translation>
    </message>
    <message>
        <source>no memory limit is set, so nothing is evicted</source>
        <translation>未设置内存上限，因此不会淘汰任何键</translation>
    </message>
    <message>
        <source>Time from sending a command to receiving its reply</source>
        <translation>从发送命令到收到响应的时间</translation>
    </message>
    <message>
        <source>No known lock scripts were cached when Lockscope connected.</source>
        <translation>Lockscope 连接时，服务器未缓存任何已知的锁脚本。</translation>
    </message>
    <message>
        <source>outdated: no reply for %1</source>
        <translation>已过时：已有 %1未收到响应</translation>
    </message>
    <message>
        <source>locks may be evicted when memory is full</source>
        <translation>内存已满时锁可能被淘汰</translation>
    </message>
    <message>
        <source>polling only: locks held for less than %1 may be missed</source>
        <translation>仅轮询：可能遗漏持有时间短于 %1的锁</translation>
    </message>
    <message>
        <source>Pause the plots without stopping data collection (Space)</source>
        <translation>暂停图表，数据收集仍会继续（空格键）</translation>
    </message>
    <message>
        <source>Notifications per second for watched keys</source>
        <translation>每秒收到的通知数（针对被监视的键）</translation>
    </message>
    <message>
        <source>Commands sent by Lockscope per second</source>
        <translation>Lockscope 每秒发送的命令数</translation>
    </message>
    <message>
        <source>Bytes sent and received by Lockscope per second</source>
        <translation>Lockscope 每秒收发的字节数</translation>
    </message>
    <message>
        <source>the client list is polled every few seconds to identify holders</source>
        <translation>每隔几秒获取一次客户端列表，用于识别持有者</translation>
    </message>
    <message>
        <source>Libraries are detected from the scripts that the server has cached since it started (SCRIPT EXISTS). Library versions cannot be determined this way.</source>
        <translation>依据服务器启动以来缓存的脚本（SCRIPT EXISTS）判断。无法通过脚本确定锁组件的版本。</translation>
    </message>
    <message>
        <source>there are too many clients to list without blocking the server</source>
        <translation>客户端太多，列出它们会阻塞服务器</translation>
    </message>
    <message>
        <source>scan %1 covered %2 in %3</source>
        <translation>第 %1 次扫描：%2，用时 %3</translation>
    </message>
    <message>
        <source>verification limit: %1 keys/s, bandwidth limit: %2/s</source>
        <translation>校验速率上限：%1 个键/秒，带宽上限：%2/秒</translation>
    </message>
</context>
<context>
    <name>lockscope::SessionTrace</name>
    <message>
        <source>Connect to a server to run a trace.</source>
        <translation>请先连接服务器再运行追踪。</translation>
    </message>
    <message>
        <source>A trace can only run in the live view. Press Esc to return to that view.</source>
        <translation>只能在实时视图中运行追踪。按 Esc 返回实时视图。</translation>
    </message>
    <message>
        <source>Traces show client addresses, so they are disabled in presentation mode. Press F8 to leave presentation mode.</source>
        <translation>追踪会显示客户端地址，因此在投屏模式下不可用。按 F8 退出投屏模式。</translation>
    </message>
</context>
<context>
    <name>lockscope::Sharing</name>
    <message>
        <source>an SSH address must be ssh://[USER@]HOST[:PORT]/PATH, where PATH consists of letters, digits and the characters - . _ / @ +</source>
        <translation>SSH 地址必须是 ssh://[USER@]HOST[:PORT]/PATH，其中 PATH 只能包含字母、数字和字符 - . _ / @ +</translation>
    </message>
    <message>
        <source>a recorder&apos;s address must be a socket path, ssh://[USER@]HOST[:PORT]/PATH or kube://[CONTEXT/]NAMESPACE/TARGET</source>
        <translation>录制器地址必须是套接字路径、ssh://[USER@]HOST[:PORT]/PATH 或 kube://[CONTEXT/]NAMESPACE/TARGET</translation>
    </message>
    <message>
        <source>%1 (database %2)</source>
        <translation>%1（数据库 %2）</translation>
    </message>
    <message>
        <source>it watches another server or database: %1</source>
        <translation>它监视的是其他服务器或数据库：%1</translation>
    </message>
    <message>
        <source>it has no recording yet</source>
        <translation>它还没有录制内容</translation>
    </message>
    <message>
        <source>the recorder at %1 is unreachable: %2</source>
        <translation>无法连接位于 %1 的录制器：%2</translation>
    </message>
    <message>
        <source>cannot use the recorder at %1: %2</source>
        <translation>无法使用位于 %1 的录制器：%2</translation>
    </message>
    <message>
        <source>The history comes from a recorder that watches %1. Lockscope cannot confirm that this is the same server.</source>
        <translation>历史来自监视 %1 的录制器。Lockscope 无法确认这是同一台服务器。</translation>
    </message>
    <message>
        <source>%1. The window shows only its own history.</source>
        <translation>%1。窗口只显示自己记录的历史。</translation>
    </message>
    <message>
        <source>The recorder has not confirmed this change to the silences, so the change may apply only to this computer.</source>
        <translation>录制器没有确认对静默规则的这项更改，因此更改可能只在本机生效。</translation>
    </message>
    <message>
        <source>no reply within %1</source>
        <translation>%1内没有响应</translation>
    </message>
    <message>
        <source>the connection was closed</source>
        <translation>连接已关闭</translation>
    </message>
    <message>
        <source>permission denied. Your account must belong to the group that owns the socket</source>
        <translation>权限不足。您的账户必须属于拥有该套接字的用户组</translation>
    </message>
    <message>
        <source>lockscope-cli is not in the PATH on the recorder&apos;s host or pod</source>
        <translation>录制器所在主机或 Pod 的 PATH 中没有 lockscope-cli</translation>
    </message>
    <message>
        <source>you lack the Kubernetes permission to create pods/exec in this namespace</source>
        <translation>您没有在此命名空间中创建 pods/exec 的 Kubernetes 权限</translation>
    </message>
    <message>
        <source>the recorder does not evaluate alert rules, because it runs without --alerts</source>
        <translation>录制器运行时未指定 --alerts，因此不评估告警规则</translation>
    </message>
    <message>
        <source>the recorder already has %1 silences. Remove one first</source>
        <translation>录制器已有 %1 条静默规则。请先删除一条</translation>
    </message>
    <message>
        <source>the request is malformed or too long</source>
        <translation>请求格式错误或过长</translation>
    </message>
    <message>
        <source>the match and the reason of a silence must each be one line of at most %1 characters</source>
        <translation>静默规则的匹配条件和原因都必须是不超过 %1 个字符的单行文本</translation>
    </message>
    <message>
        <source>a silence requires a match, a duration and a reason</source>
        <translation>静默规则需要匹配条件、时长和原因</translation>
    </message>
    <message>
        <source>the reply is malformed or too long</source>
        <translation>响应格式错误或过长</translation>
    </message>
    <message>
        <source>the program on the socket is not a Lockscope recorder</source>
        <translation>该套接字上的程序不是 Lockscope 录制器</translation>
    </message>
    <message>
        <source>the recorder uses protocol version %1, but this program uses version %2. Install the same version of Lockscope on both machines</source>
        <translation>录制器使用协议版本 %1，而本程序使用版本 %2。请在两台机器上安装相同版本的 Lockscope</translation>
    </message>
    <message>
        <source>the recorder is already serving %1 clients</source>
        <translation>录制器已在为 %1 个客户端提供服务</translation>
    </message>
    <message>
        <source>%1 must contain exactly one socket, or $LOCKSCOPE_SHARE must name the recorder&apos;s socket</source>
        <translation>%1 中必须恰好有一个套接字，否则必须用 $LOCKSCOPE_SHARE 指定录制器的套接字</translation>
    </message>
    <message>
        <source>cannot share on %1: %2</source>
        <translation>无法通过 %1 共享：%2</translation>
    </message>
    <message>
        <source>another program is listening on this socket</source>
        <translation>另一个程序正在监听此套接字</translation>
    </message>
    <message>
        <source>the file exists and is not a socket</source>
        <translation>该文件已存在且不是套接字</translation>
    </message>
    <message>
        <source>The shared recorder does not evaluate alert rules.</source>
        <translation>共享录制器不评估告警规则。</translation>
    </message>
    <message>
        <source>The alerts of the shared recorder are included.</source>
        <translation>已包含共享录制器的告警。</translation>
    </message>
    <message>
        <source>Reported by the shared recorder.</source>
        <translation>由共享录制器报告。</translation>
    </message>
    <message>
        <source>The alerts of the shared recorder are unavailable.</source>
        <translation>无法获取共享录制器的告警。</translation>
    </message>
    <message>
        <source>it knows a different Redis process at %1. If the server has just restarted, try again in a few seconds. Otherwise, this address leads to another server on the recorder&apos;s machine</source>
        <translation>录制器在 %1 上看到的是另一个 Redis 进程。如果服务器刚刚重启，请几秒后重试；否则，该地址在录制器所在的机器上指向另一台服务器</translation>
    </message>
    <message>
        <source>The shared recorder is unavailable</source>
        <translation>共享录制器不可用</translation>
    </message>
    <message>
        <source>the reply is too slow: less than 16 KiB arrived within %1</source>
        <translation>响应过慢：%1内收到的数据不足 16 KiB</translation>
    </message>
    <message>
        <source>a segment of its recording has %1 MiB, which exceeds the download limit of %2 MiB. With --since, the limit is 1024 MiB</source>
        <translation>其记录中有一个分段为 %1 MiB，超过了 %2 MiB 的下载上限。使用 --since 时，上限为 1024 MiB</translation>
    </message>
    <message>
        <source>its recording cannot be copied to %1: %2</source>
        <translation>无法将其记录复制到 %1：%2</translation>
    </message>
</context>
<context>
    <name>lockscope::ShellWindow</name>
    <message>
        <source>Open recording</source>
        <translation>打开录制文件</translation>
    </message>
    <message>
        <source>Recordings (*.lockrec);;All files (*)</source>
        <translation>录制文件 (*.lockrec);;所有文件 (*)</translation>
    </message>
    <message>
        <source>switch to this tab</source>
        <translation>切换到此标签页</translation>
    </message>
</context>
<context>
    <name>lockscope::SilencesDialog</name>
    <message>
        <source>&amp;Silence</source>
        <translation>静默(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>静默</translation>
    </message>
    <message numerus="yes">
        <source>%Ln hours</source>
        <translation>
            <numerusform>%Ln 小时</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln days</source>
        <translation>
            <numerusform>%Ln 天</numerusform>
        </translation>
    </message>
    <message>
        <source>Until</source>
        <translation>到</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>By</source>
        <translation>由谁</translation>
    </message>
    <message>
        <source>&amp;For:</source>
        <translation>时长(&amp;F)：</translation>
    </message>
    <message>
        <source>&amp;Reason (required):</source>
        <translation>原因（必填）(&amp;R)：</translation>
    </message>
    <message>
        <source>&amp;Expire now</source>
        <translation>立即过期(&amp;E)</translation>
    </message>
    <message>
        <source>a rule name or a lock filter</source>
        <translation>规则名称或锁筛选条件</translation>
    </message>
    <message>
        <source>for example INC-118, planned maintenance</source>
        <translation>例如 INC-118，计划内维护</translation>
    </message>
    <message>
        <source>Matches</source>
        <translation>匹配项</translation>
    </message>
    <message>
        <source>&amp;Match:</source>
        <translation>匹配(&amp;M)：</translation>
    </message>
    <message>
        <source>There are no active silences.</source>
        <translation>当前没有生效的静默规则。</translation>
    </message>
    <message>
        <source>Active silences:</source>
        <translation>生效中的静默：</translation>
    </message>
    <message>
        <source>Match</source>
        <translation>匹配</translation>
    </message>
</context>
<context>
    <name>lockscope::StatusPanel</name>
    <message>
        <source>Events: %1/s</source>
        <translation>事件：%1/秒</translation>
    </message>
    <message>
        <source>Data age: %1</source>
        <translation>数据时效：%1</translation>
    </message>
    <message>
        <source>live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>paused, %1</source>
        <translation>已暂停，%1</translation>
    </message>
    <message>
        <source>Total: %1</source>
        <translation>总计：%1</translation>
    </message>
    <message>
        <source>Time since the displayed data was last updated</source>
        <translation>当前数据自上次更新以来经过的时间</translation>
    </message>
    <message>
        <source>Events deferred to the next scan because of high traffic: %1</source>
        <translation>因流量过大而推迟到下次扫描的事件：%1</translation>
    </message>
    <message>
        <source>Events merged into a pending read: %1</source>
        <translation>已合并到待处理读取中的事件：%1</translation>
    </message>
</context>
<context>
    <name>lockscope::Story</name>
    <message>
        <source>another client</source>
        <translation>另一个客户端</translation>
    </message>
    <message>
        <source>already held the lock</source>
        <translation>此前已持有该锁</translation>
    </message>
    <message>
        <source>acquired</source>
        <translation>已获取</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>被拒绝</translation>
    </message>
    <message>
        <source>refused %1 times</source>
        <translation>被拒绝 %1 次</translation>
    </message>
    <message>
        <source>renewed</source>
        <translation>已续期</translation>
    </message>
    <message>
        <source>renewed %1 times</source>
        <translation>续期 %1 次</translation>
    </message>
    <message>
        <source>released</source>
        <translation>已释放</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>deleted the lock of %1</source>
        <translation>删除了 %1 的锁</translation>
    </message>
    <message>
        <source>wrote the key without a condition</source>
        <translation>无条件写入了该键</translation>
    </message>
    <message>
        <source>overwrote the lock of %1</source>
        <translation>覆盖了 %1 的锁</translation>
    </message>
    <message>
        <source>tried to release or renew the lock that it had lost</source>
        <translation>尝试释放或续期已丢失的锁</translation>
    </message>
    <message>
        <source>command failed</source>
        <translation>命令失败</translation>
    </message>
    <message>
        <source>%1 commands failed</source>
        <translation>%1 条命令失败</translation>
    </message>
    <message>
        <source>force-released</source>
        <translation>已强制释放</translation>
    </message>
    <message>
        <source>force-released by %1</source>
        <translation>由 %1 强制释放</translation>
    </message>
    <message>
        <source>lost on the server</source>
        <translation>在服务器上丢失</translation>
    </message>
    <message>
        <source>no longer held (the ending was not observed)</source>
        <translation>不再持有（未观察到结束方式）</translation>
    </message>
    <message>
        <source>gap: events are unknown</source>
        <translation>中断：期间的事件未知</translation>
    </message>
    <message>
        <source>%1 and others</source>
        <translation>%1 等</translation>
    </message>
    <message>
        <source>acquisitions: %1, releases: %2, refusals: %3</source>
        <translation>获取：%1 次，释放：%2 次，拒绝：%3 次</translation>
    </message>
    <message>
        <source>acquisitions: %1, releases: %2</source>
        <translation>获取：%1 次，释放：%2 次</translation>
    </message>
    <message>
        <source>%1 until %2</source>
        <translation>%1，直到 %2</translation>
    </message>
    <message>
        <source>%1, TTL %2</source>
        <translation>%1，TTL %2</translation>
    </message>
    <message>
        <source>%1 (inferred)</source>
        <translation>%1（推断）</translation>
    </message>
    <message>
        <source>%1  &lt;- overlap of %2</source>
        <translation>%1  &lt;- 重叠 %2</translation>
    </message>
    <message>
        <source>The work may have run twice: %1 and %2 both relied on %3 for %4.</source>
        <translation>任务可能执行了两次：%1 和 %2 同时依赖 %3，持续 %4。</translation>
    </message>
    <message>
        <source>A hold of %1 ended without its holder&apos;s release at %2, and %3 then acquired the lock. If the first holder was still working, the work may have run twice.</source>
        <translation>%1 的一次持有在 %2 结束，但持有者并未释放它，随后 %3 获取了该锁。如果原持有者当时仍在工作，任务可能执行了两次。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>If the work can take longer than the TTL, renew the lock or raise the TTL. A trace shows whether a holder returns to its expired lock.</source>
        <translation>如果任务耗时可能超过 TTL，请为锁续期或增大 TTL。追踪可以显示持有者是否再次使用已过期的锁。</translation>
    </message>
    <message>
        <source>No hold was recorded in this period.</source>
        <translation>此时段内没有录制到持有。</translation>
    </message>
    <message>
        <source>%1 at %2: %3.</source>
        <translation>%1（%2）：%3。</translation>
    </message>
    <message>
        <source>Recorded holds: %L1. Expired: %L2.</source>
        <translation>已录制的持有：%L1。过期：%L2。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>client %1</source>
        <translation>客户端 %1</translation>
    </message>
    <message>
        <source>Earlier, at %1, a trace saw two clients rely on %2 at the same time.</source>
        <translation>此前在 %1，追踪发现两个客户端同时依赖 %2。</translation>
    </message>
    <message>
        <source>Earlier, at %1, a trace saw %2 and %3 rely on %4 at the same time.</source>
        <translation>此前在 %1，追踪发现 %2 和 %3 同时依赖 %4。</translation>
    </message>
    <message>
        <source>Later holds that expired: %L1, most recently at %2.</source>
        <translation>此后过期的持有：%L1 次，最近一次在 %2。</translation>
    </message>
    <message>
        <source>tried to release a free lock</source>
        <translation>尝试释放无人持有的锁</translation>
    </message>
    <message>
        <source>tried to release a free lock %1 times</source>
        <translation>尝试释放无人持有的锁 %1 次</translation>
    </message>
    <message>
        <source>holder of %1</source>
        <translation>%1 的持有者</translation>
    </message>
    <message>
        <source>holder of token %1</source>
        <translation>令牌 %1 的持有者</translation>
    </message>
</context>
<context>
    <name>lockscope::StoryControl</name>
    <message>
        <source>All locks</source>
        <translation>所有锁</translation>
    </message>
</context>
<context>
    <name>lockscope::StoryPage</name>
    <message>
        <source>Details of the history</source>
        <translation>历史详情</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Holds</source>
        <translation>持有记录</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>追踪</translation>
    </message>
    <message>
        <source>&amp;Back to the locks</source>
        <translation>返回锁列表(&amp;B)</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近一小时</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>最近 24 小时</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>Entire recording</source>
        <translation>全部录制内容</translation>
    </message>
    <message>
        <source>&amp;Go to time…</source>
        <translation>跳转到时间(&amp;G)…</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>导出(&amp;X)…</translation>
    </message>
    <message>
        <source>Export the history</source>
        <translation>导出历史</translation>
    </message>
    <message>
        <source>HTML or text (*.html *.txt)</source>
        <translation>HTML 或文本 (*.html *.txt)</translation>
    </message>
    <message>
        <source>Press Enter to show the locks as they were at that time</source>
        <translation>按 Enter 查看当时的锁</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>正在读取…</translation>
    </message>
    <message>
        <source>This connection has no recording. To start one, click the recording indicator in the status bar.</source>
        <translation>此连接没有录制。要开始录制，请点击状态栏中的录制指示器。</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>处理建议：%1</translation>
    </message>
    <message>
        <source>%1 and others</source>
        <translation>%1 等</translation>
    </message>
    <message>
        <source>The history was saved as %1.</source>
        <translation>历史已保存为 %1。</translation>
    </message>
</context>
<context>
    <name>lockscope::StoryView</name>
    <message>
        <source>waiting</source>
        <translation>等待</translation>
    </message>
    <message>
        <source>holding</source>
        <translation>持有</translation>
    </message>
    <message>
        <source>may still be working</source>
        <translation>可能仍在工作</translation>
    </message>
    <message>
        <source>working without the lock</source>
        <translation>无锁工作</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>已过期</translation>
    </message>
    <message>
        <source>deleted or lost</source>
        <translation>被删除或丢失</translation>
    </message>
    <message>
        <source>Client lanes</source>
        <translation>客户端泳道</translation>
    </message>
    <message>
        <source>Hatched periods were not observed.</source>
        <translation>斜线时段未被观察。</translation>
    </message>
    <message>
        <source>Drag to see other holds.</source>
        <translation>拖动可查看其他持有。</translation>
    </message>
    <message>
        <source>Without a trace, waiters and late work are unknown.</source>
        <translation>未经追踪，等待者和过期后的工作均未知。</translation>
    </message>
    <message>
        <source>Waits of %1</source>
        <translation>%1 的等待</translation>
    </message>
    <message>
        <source>‹ earlier, at %1</source>
        <translation>‹ 更早，在 %1</translation>
    </message>
    <message>
        <source>later, at %1 ›</source>
        <translation>更晚，在 %1 ›</translation>
    </message>
    <message>
        <source>Unidentified holders</source>
        <translation>身份不明的持有者</translation>
    </message>
    <message>
        <source>Holders on %1</source>
        <translation>%1 上的持有者</translation>
    </message>
    <message>
        <source>Lock %1</source>
        <translation>锁 %1</translation>
    </message>
    <message>
        <source>All others</source>
        <translation>其他全部</translation>
    </message>
    <message>
        <source>Also %1</source>
        <translation>同为 %1</translation>
    </message>
    <message>
        <source>Each field of the hash is a separate lock.</source>
        <translation>该哈希的每个字段都是一把独立的锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::Stress</name>
    <message>
        <source>Sections</source>
        <translation>临界区</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>尝试</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Outcomes</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Stale writes</source>
        <translation>过期写入</translation>
    </message>
    <message>
        <source>Orphans</source>
        <translation>孤儿锁</translation>
    </message>
    <message>
        <source>Fairness</source>
        <translation>公平性</translation>
    </message>
    <message>
        <source>release</source>
        <translation>释放</translation>
    </message>
    <message>
        <source>Violations</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>first client · token</source>
        <translation>第一个客户端 · 令牌</translation>
    </message>
    <message>
        <source>second client · token</source>
        <translation>第二个客户端 · 令牌</translation>
    </message>
    <message>
        <source>ms</source>
        <translation>毫秒</translation>
    </message>
    <message>
        <source>Not checked.</source>
        <translation>未检查。</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>负载</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Seed</source>
        <translation>种子</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>服务器</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Lock stress report: %1</source>
        <translation>锁压力测试报告：%1</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>随时间变化</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>percentile</source>
        <translation>百分位</translation>
    </message>
    <message>
        <source>client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>ms since the start</source>
        <translation>自开始以来的毫秒数</translation>
    </message>
    <message>
        <source>The history was not written: %1</source>
        <translation>未能写入历史记录：%1</translation>
    </message>
    <message>
        <source>%1 keys with the prefix %2 could not be removed.</source>
        <translation>有 %1 个前缀为 %2 的键未能删除。</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>没有任何保证</translation>
    </message>
    <message>
        <source>unknown fault &apos;%1&apos;</source>
        <translation>未知的故障“%1”</translation>
    </message>
    <message>
        <source>The recording was not written: %1</source>
        <translation>录制文件未能写入：%1</translation>
    </message>
    <message>
        <source>stress lab: %1</source>
        <translation>压力实验室：%1</translation>
    </message>
    <message>
        <source>a comparison requires at least two strategies</source>
        <translation>比较至少需要两种策略</translation>
    </message>
    <message>
        <source>each strategy can appear only once in a comparison</source>
        <translation>每种策略在一次比较中只能出现一次</translation>
    </message>
    <message>
        <source>closes a connection while commands are in flight</source>
        <translation>在命令传输过程中关闭连接</translation>
    </message>
    <message>
        <source>the replica did not synchronize with its master</source>
        <translation>副本没有与主节点同步</translation>
    </message>
    <message>
        <source>Linearizability was checked for the first %1 operations only.</source>
        <translation>仅检查了前 %1 个操作的线性一致性。</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; must not be 0</source>
        <translation>%1：“%2”不能为 0</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; is not a valid value for &apos;%3&apos;</source>
        <translation>%1：“%2”不是参数“%3”的有效值</translation>
    </message>
    <message>
        <source>no server was specified</source>
        <translation>未指定服务器</translation>
    </message>
    <message>
        <source>%1 disrupts the server and is allowed only in a sandbox (--uri sandbox:)</source>
        <translation>%1 会干扰服务器，只能在沙箱中使用（--uri sandbox:）</translation>
    </message>
    <message>
        <source>this connection is marked as production, so stress tests are not allowed</source>
        <translation>此连接已标记为生产环境，不允许进行压力测试</translation>
    </message>
    <message>
        <source>Could not check for leftover keys: %1</source>
        <translation>无法检查是否有遗留的键：%1</translation>
    </message>
    <message>
        <source>Faults were injected manually, so the seed alone does not reproduce this run.</source>
        <translation>存在手动注入的故障，因此仅凭种子无法重现此次运行。</translation>
    </message>
    <message numerus="yes">
        <source>Jain&apos;s index %1, longest wait %2 ms, %3 clients never acquired a lock</source>
        <translation>
            <numerusform>Jain 指数 %1，最长等待 %2 毫秒，%3 个客户端从未获取到锁</numerusform>
        </translation>
    </message>
    <message>
        <source>successful attempt</source>
        <translation>成功的尝试</translation>
    </message>
    <message>
        <source>handover to a waiter</source>
        <translation>交接给等待者</translation>
    </message>
    <message>
        <source>violation</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Linearizability</source>
        <translation>线性一致性</translation>
    </message>
    <message>
        <source>All %1 operations are linearizable.</source>
        <translation>全部 %1 个操作均满足线性一致性。</translation>
    </message>
    <message>
        <source>The check was inconclusive.</source>
        <translation>检查没有得出结论。</translation>
    </message>
    <message>
        <source>Scheduled</source>
        <translation>计划</translation>
    </message>
    <message>
        <source>sections per second</source>
        <translation>每秒临界区数</translation>
    </message>
    <message>
        <source>Throughput over time, with faults shown as bands</source>
        <translation>吞吐量随时间的变化，故障以色带表示</translation>
    </message>
    <message>
        <source>Total wait for a lock: median (solid) and p99 (dashed)</source>
        <translation>等待锁的总时间：中位数（实线）和 p99（虚线）</translation>
    </message>
    <message>
        <source>Latency by percentile: total wait (solid), successful attempt (dashed), release (dotted)</source>
        <translation>各百分位的延迟：总等待时间（实线）、成功的尝试（虚线）、释放（点线）</translation>
    </message>
    <message>
        <source>acquires the lock with a script that returns the current holder&apos;s TTL</source>
        <translation>使用会返回当前持有者 TTL 的脚本获取锁</translation>
    </message>
    <message>
        <source>pauses a server (default: for=1s); how=stop sends SIGSTOP, how=sleep runs DEBUG SLEEP, how=client runs CLIENT PAUSE WRITE</source>
        <translation>暂停一台服务器（默认：for=1s）；how=stop 发送 SIGSTOP，how=sleep 运行 DEBUG SLEEP，how=client 运行 CLIENT PAUSE WRITE</translation>
    </message>
    <message>
        <source>The adapter starts and replies to init.</source>
        <translation>适配器能够启动并响应 init。</translation>
    </message>
    <message>
        <source>The adapter uses only %1 of the %2 servers.</source>
        <translation>适配器只使用了 %2 台服务器中的 %1 台。</translation>
    </message>
    <message>
        <source>The lock has no TTL. If its holder crashes, the lock is never released.</source>
        <translation>锁没有 TTL。持有者一旦崩溃，锁将永远不会释放。</translation>
    </message>
    <message>
        <source>The lock has the requested TTL.</source>
        <translation>锁的 TTL 与请求一致。</translation>
    </message>
    <message>
        <source>A second process cannot acquire the lock while it is held.</source>
        <translation>锁被持有期间，第二个进程无法获取该锁。</translation>
    </message>
    <message>
        <source>The adapter failed to extend a lock that it held.</source>
        <translation>适配器未能为其持有的锁续期。</translation>
    </message>
    <message>
        <source>Every key begins with the lab&apos;s prefix.</source>
        <translation>所有键都以压力测试的前缀开头。</translation>
    </message>
    <message>
        <source>The adapter replied with an error: %1</source>
        <translation>适配器返回了错误：%1</translation>
    </message>
    <message>
        <source>If the lock is held, reply with &quot;ok&quot;: false.</source>
        <translation>锁已被持有时，请返回 &quot;ok&quot;: false。</translation>
    </message>
    <message>
        <source>the adapter failed its check in a sandbox, so it was not run on your server. %1</source>
        <translation>适配器未通过沙箱中的检查，因此没有在您的服务器上运行。%1</translation>
    </message>
    <message>
        <source>Acquire the lock with one command: SET key token NX PX milliseconds.</source>
        <translation>请用一条命令获取锁：SET key token NX PX milliseconds。</translation>
    </message>
    <message>
        <source>Adapter check: %1</source>
        <translation>适配器检查：%1</translation>
    </message>
    <message>
        <source>cannot start %1: %2</source>
        <translation>无法启动 %1：%2</translation>
    </message>
    <message>
        <source>init failed: %1</source>
        <translation>init 失败：%1</translation>
    </message>
    <message>
        <source>a line on standard output is longer than %1 KiB</source>
        <translation>标准输出中有一行超过 %1 KiB</translation>
    </message>
    <message>
        <source>%1. The adapter wrote &apos;%2&apos;</source>
        <translation>%1。适配器输出的是“%2”</translation>
    </message>
    <message>
        <source>no reply to %1 within %2.</source>
        <translation>%2内未收到对 %1 的响应。</translation>
    </message>
    <message>
        <source>A reply must end with a line feed. The adapter wrote &apos;%1&apos;</source>
        <translation>响应必须以换行符结尾。适配器输出的是“%1”</translation>
    </message>
    <message>
        <source>the process was killed by signal %1</source>
        <translation>进程被信号 %1 终止</translation>
    </message>
    <message>
        <source>the process exited with status %1</source>
        <translation>进程已退出，退出码为 %1</translation>
    </message>
    <message>
        <source>a reply needs &quot;ok&quot; (true or false) or &quot;error&quot;</source>
        <translation>响应必须包含 &quot;ok&quot;（true 或 false）或 &quot;error&quot;</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a string</source>
        <translation>&quot;%1&quot; 必须是字符串</translation>
    </message>
    <message>
        <source>a reply cannot have both &quot;ok&quot;: true and &quot;error&quot;</source>
        <translation>响应不能同时包含 &quot;ok&quot;: true 和 &quot;error&quot;</translation>
    </message>
    <message>
        <source>&quot;fence&quot; must be an integer of at least 0</source>
        <translation>&quot;fence&quot; 必须是不小于 0 的整数</translation>
    </message>
    <message>
        <source>each line on standard output must be one JSON object; write logs to standard error</source>
        <translation>标准输出的每一行必须是一个 JSON 对象；日志请写到标准错误</translation>
    </message>
    <message>
        <source>a reply must repeat the numeric &quot;id&quot; of its request</source>
        <translation>响应必须带有对应请求的数字 &quot;id&quot;</translation>
    </message>
    <message>
        <source>support Cluster, TLS, SSH or the clock-jump fault</source>
        <translation>支持 Cluster、TLS、SSH 或 clock-jump 故障</translation>
    </message>
    <message>
        <source>the number of repeats must be from 1 to 100</source>
        <translation>重复次数必须在 1 到 100 之间</translation>
    </message>
    <message>
        <source>pauses a client inside its critical section, like a GC pause (default duration: twice the TTL)</source>
        <translation>在临界区内暂停一个客户端，类似 GC 停顿（默认时长：TTL 的两倍）</translation>
    </message>
    <message>
        <source>adds latency in each direction (default: add=20ms and jitter=0 for the rest of the run)</source>
        <translation>增加双向延迟（默认：add=20ms、jitter=0，直到运行结束）</translation>
    </message>
    <message>
        <source>delivers commands but drops the replies, then closes the connections (default: for=100ms)</source>
        <translation>正常转发命令但丢弃响应，然后关闭连接（默认：for=100ms）</translation>
    </message>
    <message>
        <source>closes all connections and refuses new ones (default: for=1s)</source>
        <translation>关闭所有连接并拒绝新连接（默认：for=1s）</translation>
    </message>
    <message>
        <source>queues waiters on the server and serves them in order of arrival</source>
        <translation>在服务器上将等待者排队，按到达顺序处理</translation>
    </message>
    <message>
        <source>recover quickly from a crashed waiter, which blocks the queue until its entry times out</source>
        <translation>在等待者崩溃后快速恢复：崩溃的等待者会阻塞队列，直到其条目超时</translation>
    </message>
    <message>
        <source>issues an increasing fencing token with each acquisition</source>
        <translation>每次获取锁时都发放递增的防护令牌</translation>
    </message>
    <message>
        <source>provide stronger guarantees than set-nx: the script is atomic, but a lock can still expire while it is in use</source>
        <translation>提供比 set-nx 更强的保证：脚本是原子的，但锁仍可能在使用期间过期</translation>
    </message>
    <message>
        <source>allows many readers or one writer; each reader has its own TTL</source>
        <translation>允许多个读者或一个写者；每个读者有各自的 TTL</translation>
    </message>
    <message>
        <source>stores the lock as a hash in Redisson&apos;s format; each release publishes a message that wakes one waiter</source>
        <translation>以 Redisson 格式的哈希保存锁；每次释放发布一条消息，唤醒一个等待者</translation>
    </message>
    <message>
        <source>acquires the lock on a majority of independent masters (specify --uri once per master)</source>
        <translation>在过半数独立主节点上获取锁（每个主节点指定一次 --uri）</translation>
    </message>
    <message>
        <source>acquires the lock with SET NX PX, and releases it with an atomic compare-and-delete</source>
        <translation>用 SET NX PX 获取锁，通过原子的“比较并删除”操作释放锁</translation>
    </message>
    <message>
        <source>releases the lock in separate steps: GET, a comparison in the client, then DEL</source>
        <translation>分步释放锁：先执行 GET，在客户端比较令牌，再执行 DEL</translation>
    </message>
    <message>
        <source>ignores the reply to SETNX and assumes that the lock was acquired</source>
        <translation>忽略 SETNX 的响应，假定已获取锁</translation>
    </message>
    <message>
        <source>acquires the lock with SET NX and sets no TTL</source>
        <translation>用 SET NX 获取锁，不设置 TTL</translation>
    </message>
    <message>
        <source>acquires the lock with SETNX, then sets the TTL with a separate EXPIRE command</source>
        <translation>用 SETNX 获取锁，再用单独的 EXPIRE 命令设置 TTL</translation>
    </message>
    <message>
        <source>enter the command that starts the adapter</source>
        <translation>请输入启动适配器的命令</translation>
    </message>
    <message>
        <source>adapters do not support Cluster, TLS or SSH; use a sandbox or a plain connection</source>
        <translation>适配器不支持 Cluster、TLS 或 SSH；请使用沙箱或普通连接</translation>
    </message>
    <message>
        <source>%1 requires independent masters, each with its own URI. With Sentinel or Cluster, each lock is stored on only one master</source>
        <translation>%1 需要多个独立主节点，每个使用单独的 URI。在 Sentinel 或集群中，每个锁只保存在一个主节点上</translation>
    </message>
    <message>
        <source>a Sentinel or cluster URI cannot be combined with other URIs, because multiple URIs are treated as independent masters</source>
        <translation>Sentinel 或集群 URI 不能与其他 URI 同时使用，因为多个 URI 会被视为独立的主节点</translation>
    </message>
    <message>
        <source>%1 uses a single server; to use multiple servers, choose the redlock strategy</source>
        <translation>%1 只使用一台服务器；要使用多台服务器，请选择 redlock 策略</translation>
    </message>
    <message>
        <source>the number of clients must be from 1 to 100000</source>
        <translation>客户端数必须在 1 到 100000 之间</translation>
    </message>
    <message>
        <source>the number of keys must be from 1 to 1000000</source>
        <translation>键数必须在 1 到 1000000 之间</translation>
    </message>
    <message>
        <source>the TTL must be between 1 ms and one day</source>
        <translation>TTL 必须在 1 毫秒到一天之间</translation>
    </message>
    <message>
        <source>the duration must be between 1 ms and one day</source>
        <translation>时长必须在 1 毫秒到一天之间</translation>
    </message>
    <message>
        <source>the number of connections must be at most 10000</source>
        <translation>连接数不能超过 10000</translation>
    </message>
    <message>
        <source>the number of threads must be at most 64</source>
        <translation>线程数不能超过 64</translation>
    </message>
    <message>
        <source>unknown fault &apos;%1&apos;; valid faults: %2</source>
        <translation>未知的故障“%1”；有效的故障：%2</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; must have the form NAME=VALUE</source>
        <translation>%1：“%2”的格式必须为 NAME=VALUE</translation>
    </message>
    <message numerus="yes">
        <source>%1: no such node; there are %2 servers, numbered from node=0</source>
        <translation>
            <numerusform>%1：没有此节点；共有 %2 台服务器，从 node=0 开始编号</numerusform>
        </translation>
    </message>
    <message>
        <source>unknown strategy &apos;%1&apos;; valid strategies: %2</source>
        <translation>未知的策略“%1”；有效的策略：%2</translation>
    </message>
    <message numerus="yes">
        <source>No violations in %1 critical sections.</source>
        <translation>
            <numerusform>%1 个临界区中没有违规。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 lost before release, %2 held past the TTL (by up to %3 ms), %4 renewals</source>
        <translation>
            <numerusform>%1 个在释放前丢失，%2 个持有超过 TTL（最多超出 %3 毫秒），%4 次续期</numerusform>
        </translation>
    </message>
    <message>
        <source>Bad habits</source>
        <translation>不良用法</translation>
    </message>
    <message>
        <source>Adapter</source>
        <translation>适配器</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>锁组件</translation>
    </message>
    <message>
        <source>Clients at the end of the run: waiting (light), holding (dark)</source>
        <translation>结束时的客户端：等待（浅色）、持有（深色）</translation>
    </message>
    <message>
        <source>Clients around the time of the first violation: waiting (light), holding (dark), paused (yellow), overlapping (outlined)</source>
        <translation>首次违规前后的客户端：等待（浅色）、持有（深色）、暂停（黄色）、重叠（带边框）</translation>
    </message>
    <message>
        <source>Every attempt succeeded, so the lock was never contended. Use more clients, fewer keys or a longer hold time.</source>
        <translation>每次尝试都成功了，说明锁从未发生争用。请增加客户端数、减少键数或延长持有时间。</translation>
    </message>
    <message>
        <source>provides a fixed number of permits, each with its own TTL</source>
        <translation>提供固定数量的许可，每个许可有各自的 TTL</translation>
    </message>
    <message>
        <source>works like set-nx, but the lock is never renewed and expires before the work finishes</source>
        <translation>与 set-nx 类似，但锁从不续期，且会在工作完成之前过期</translation>
    </message>
    <message>
        <source>The adapter wrote the key %1. Every key must begin with the &quot;prefix&quot; value from the init request.</source>
        <translation>适配器写入了键 %1。所有键都必须以 init 请求中 &quot;prefix&quot; 的值开头。</translation>
    </message>
    <message>
        <source>the adapter must send exactly one reply to each request, with the same id as the request</source>
        <translation>适配器必须对每个请求返回且仅返回一个响应，其 id 须与请求相同</translation>
    </message>
    <message>
        <source>the adapter wrote more than %1 MiB to standard error without replying</source>
        <translation>适配器向标准错误写入了超过 %1 MiB 的数据，却没有任何响应</translation>
    </message>
    <message>
        <source>Adapter&apos;s standard error:</source>
        <translation>适配器的标准错误：</translation>
    </message>
    <message>
        <source>the number of connections and threads cannot be set when using an adapter</source>
        <translation>使用适配器时不能设置连接数和线程数</translation>
    </message>
    <message>
        <source>the percentage of readers must be from 0 to 100, and the number of permits must be from 1 to 1000</source>
        <translation>读者百分比必须在 0 到 100 之间，许可数必须在 1 到 1000 之间</translation>
    </message>
    <message>
        <source>The renewal could not be verified, because the server has no lock key with a TTL.</source>
        <translation>服务器上没有带 TTL 的锁键，因此无法验证续期。</translation>
    </message>
    <message>
        <source>The adapter reported success, but the lock&apos;s TTL was not extended on the server. Reset the TTL to &quot;ttl_ms&quot; before replying.</source>
        <translation>适配器报告成功，但服务器上锁的 TTL 并未延长。请在响应前将 TTL 重置为 &quot;ttl_ms&quot;。</translation>
    </message>
    <message>
        <source>The fault %1 was never injected, because its target client did not acquire a lock before the run ended. Use a longer run or fewer clients.</source>
        <translation>故障 %1 未注入，因为目标客户端在运行结束前没有获取到锁。请延长运行时间或减少客户端数量。</translation>
    </message>
    <message numerus="yes">
        <source>%1 clients</source>
        <translation>
            <numerusform>%1 个客户端</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 keys</source>
        <translation>
            <numerusform>%1 个键</numerusform>
        </translation>
    </message>
    <message>
        <source>buffers all traffic, then delivers it (default: for=1s)</source>
        <translation>缓冲所有流量，随后再转发（默认：for=1s）</translation>
    </message>
    <message>
        <source>After the lock is released, another process can acquire it.</source>
        <translation>锁释放后可被其他进程获取。</translation>
    </message>
    <message>
        <source>the reply to the %1 request must have id %2</source>
        <translation>%1 请求的响应 id 必须为 %2</translation>
    </message>
    <message>
        <source>Flush standard output after each reply, and do not block if a lock is already held. If the adapter is just slow, increase --timeout</source>
        <translation>请在每次响应后刷新标准输出，并且不要等待已被持有的锁。如果适配器只是较慢，请调大 --timeout</translation>
    </message>
    <message>
        <source>crashes a client immediately after it acquires a lock (default: for=1s)</source>
        <translation>使一个客户端在获取锁后立即崩溃（默认：for=1s）</translation>
    </message>
    <message>
        <source>%1: &apos;%2&apos; is not a valid duration (examples: 250ms, 2s, 1m)</source>
        <translation>%1：“%2”不是有效的时长（例如 250ms、2s 或 1m）</translation>
    </message>
    <message>
        <source>adapters support at most %1 clients, because each client is a separate process</source>
        <translation>适配器最多支持 %1 个客户端，因为每个客户端都是独立的进程</translation>
    </message>
    <message>
        <source>the hold time must be MIN..MAX, with both values between 0 and one day</source>
        <translation>持有时长的格式必须为 MIN..MAX，且两个值都在 0 到一天之间</translation>
    </message>
    <message>
        <source>the retry delay must be MIN..MAX, with both values between 1 ms and one minute</source>
        <translation>重试间隔的格式必须为 MIN..MAX，且两个值都在 1 毫秒到一分钟之间</translation>
    </message>
    <message>
        <source>&apos;%1&apos; is not a valid duration (examples: 250ms, 2s, 1m)</source>
        <translation>“%1”不是有效的时长（例如 250ms、2s 或 1m）</translation>
    </message>
    <message>
        <source>No violations occurred, but some of the requested faults were not injected.</source>
        <translation>未发生违规，但部分指定的故障未注入。</translation>
    </message>
    <message>
        <source>%1 (%2 refused, %3 timed out)</source>
        <translation>%1 次（%2 次被拒绝，%3 次超时）</translation>
    </message>
    <message>
        <source>The linearizability check was inconclusive: there were too many concurrent operations.</source>
        <translation>线性一致性检查没有得出结论：并发的操作太多。</translation>
    </message>
    <message>
        <source>a writer never runs alongside a reader or another writer, as long as all holders finish before their locks expire</source>
        <translation>只要所有持有者都在锁过期前完成，写者就不会与读者或其他写者同时运行</translation>
    </message>
    <message>
        <source>preserve the order of waiters. If a release message is lost, waiters sleep until the lock&apos;s TTL elapses</source>
        <translation>保证等待者的顺序。如果释放消息丢失，等待者会一直休眠到锁的 TTL 到期</translation>
    </message>
    <message>
        <source>there are never more holders than permits, as long as all holders finish before their permits expire</source>
        <translation>只要所有持有者都在许可过期前完成，持有者数就不会超过许可数</translation>
    </message>
    <message>
        <source>The anti-pattern check stopped because a server went down.</source>
        <translation>反模式检查因服务器宕机而停止。</translation>
    </message>
    <message>
        <source>kills a server with SIGKILL, then restarts it with no data (default: for=1s)</source>
        <translation>用 SIGKILL 终止服务器，然后重启，不保留数据（默认：for=1s）</translation>
    </message>
    <message>
        <source>restarts a server immediately, discarding its data</source>
        <translation>立即重启一台服务器，不保留数据</translation>
    </message>
    <message numerus="yes">
        <source>The run stalled: %n locks were never acquired again, and clients waited up to %1 for them.</source>
        <translation>
            <numerusform>运行已停滞：%n 个锁再未被任何客户端获取，客户端最长等待了 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (%2 per second)</source>
        <translation>%1（每秒 %2）</translation>
    </message>
    <message>
        <source>total lock wait time</source>
        <translation>等待锁的总时间</translation>
    </message>
    <message>
        <source>The adapter reported an error during %1</source>
        <translation>适配器在以下操作中报告了错误：%1</translation>
    </message>
    <message>
        <source>%1 of %2 critical sections were not checked, because the lock may have expired before the adapter reported acquiring it. Use a longer TTL or fewer clients.</source>
        <translation>%2 个临界区中有 %1 个未检查，因为适配器报告加锁成功时锁可能已经过期。请使用更长的 TTL 或更少的客户端。</translation>
    </message>
    <message>
        <source>renews the lock with PEXPIRE without checking the token, and sends one more renewal after releasing it</source>
        <translation>用 PEXPIRE 续期而不校验令牌，且在释放锁后还会多发送一次续期命令</translation>
    </message>
    <message>
        <source>The adapter can acquire a free lock.</source>
        <translation>适配器能够获取空闲的锁。</translation>
    </message>
    <message>
        <source>Network and server faults may not affect the adapter&apos;s lock. The adapter wrote no keys to the server and database specified in the init request. Connect to the address in &quot;servers&quot;, and select the database given in that entry&apos;s &quot;db&quot; field.</source>
        <translation>网络故障和服务器故障可能不会影响适配器的锁：适配器没有向 init 请求指定的服务器和数据库写入任何键。请连接 &quot;servers&quot; 中的地址，并选择其 &quot;db&quot; 字段指定的数据库。</translation>
    </message>
    <message>
        <source>The adapter set a TTL of about %2 instead of the requested %1. Use the request&apos;s &quot;ttl_ms&quot; value, or set --ttl to match your code.</source>
        <translation>请求的 TTL 为 %1，但适配器实际设置的 TTL 约为 %2。请使用请求中的 &quot;ttl_ms&quot; 值，或将 --ttl 设为代码实际使用的 TTL。</translation>
    </message>
    <message>
        <source>The adapter can extend a lock that it holds.</source>
        <translation>适配器能够为其持有的锁续期。</translation>
    </message>
    <message>
        <source>delays replication, kills the master and promotes the replica (&apos;for&apos; sets the replication lag; default: for=50ms)</source>
        <translation>延迟复制，终止主节点并提升副本（“for”设置复制延迟；默认：for=50ms）</translation>
    </message>
    <message>
        <source>The fault %1 was never injected, because the run ended first. Run the test for longer, or set &apos;at=&apos; to an earlier time.</source>
        <translation>故障 %1 未注入，因为运行在注入前就已结束。请延长运行时间，或将 at= 时间提前。</translation>
    </message>
    <message>
        <source>the clock-jump fault shifts only simulated clocks, so it cannot affect an adapter process</source>
        <translation>clock-jump 故障只改变模拟时钟，无法影响适配器进程</translation>
    </message>
    <message>
        <source>%1 errors, %2 writes with an unknown outcome</source>
        <translation>%1 个错误，%2 次写入结果未知</translation>
    </message>
    <message numerus="yes">
        <source>%1 writes succeeded, %2 blocked by fencing, %3 updates lost</source>
        <translation>
            <numerusform>%1 次写入成功，%2 次被防护令牌阻止，%3 次更新丢失</numerusform>
        </translation>
    </message>
    <message>
        <source>The server&apos;s replies cannot be explained by any ordering of these operations:</source>
        <translation>以下操作无论如何排序，都无法解释服务器的响应：</translation>
    </message>
    <message>
        <source>%1, %2, TTL %3 ms, hold time %4 to %5 ms</source>
        <translation>%1，%2，TTL %3 毫秒，持有时长 %4 到 %5 毫秒</translation>
    </message>
    <message>
        <source>%1 critical sections per second (latency is measured from the scheduled start time)</source>
        <translation>每秒 %1 个临界区（延迟从计划开始时间算起）</translation>
    </message>
    <message>
        <source>injecting this fault requires a direct connection, not an SSH tunnel</source>
        <translation>注入此故障需要直接连接，不能通过 SSH 隧道</translation>
    </message>
    <message>
        <source>writes from a holder whose lock has expired are blocked, as long as the protected resource rejects older tokens</source>
        <translation>只要受保护的资源拒绝较旧的令牌，持有者在锁过期后就无法写入</translation>
    </message>
    <message>
        <source>prevent two clients from running concurrently or tolerate the loss of the fencing counter</source>
        <translation>阻止两个客户端同时运行，也无法应对防护计数器丢失</translation>
    </message>
    <message>
        <source>prevent writer starvation (new readers can always acquire the lock while other readers hold it)</source>
        <translation>防止写者饥饿（只要已有读者持有锁，新的读者就总能获取该锁）</translation>
    </message>
    <message>
        <source>protect against clients that keep working after their lock has expired (there is no fencing token), or against data loss when masters restart</source>
        <translation>阻止客户端在锁过期后继续运行（没有防护令牌），也无法应对主节点重启后丢失数据</translation>
    </message>
    <message>
        <source>tolerate server clock jumps (permits expire according to the server&apos;s clock)</source>
        <translation>应对服务器时钟跳变（许可按服务器时钟过期）</translation>
    </message>
    <message>
        <source>protect against a paused holder that resumes after its lock has expired, or against the loss of the key</source>
        <translation>防止暂停的持有者在锁过期后继续运行，也无法应对键丢失</translation>
    </message>
    <message>
        <source>mutual exclusion, provided that no renewal is late</source>
        <translation>只要每次都按时续期，就能保证互斥</translation>
    </message>
    <message>
        <source>check the token when renewing (a previous holder can extend the new holder&apos;s lease and keep working)</source>
        <translation>在续期时校验令牌（原持有者可能延长新持有者的租约并继续工作）</translation>
    </message>
    <message>
        <source>release the lock atomically (if the lock expires between GET and DEL, a client may delete the next holder&apos;s lock)</source>
        <translation>以原子方式释放锁（如果锁在 GET 和 DEL 之间过期，客户端可能删除下一个持有者的锁）</translation>
    </message>
    <message>
        <source>provide mutual exclusion, because every client enters the critical section</source>
        <translation>提供互斥，因为每个客户端都会进入临界区</translation>
    </message>
    <message>
        <source>recover from a holder crash, because the lock is never released</source>
        <translation>在持有者崩溃后恢复，因为锁永远不会释放</translation>
    </message>
    <message>
        <source>recover if a holder crashes before sending EXPIRE (the lock is never released)</source>
        <translation>应对持有者在发送 EXPIRE 前崩溃的情况（锁永远不会释放）</translation>
    </message>
    <message>
        <source>protect work that outlasts the lock (once the lock expires, another client can enter the critical section)</source>
        <translation>保护锁过期后仍在继续的工作（锁一旦过期，其他客户端即可进入临界区）</translation>
    </message>
    <message>
        <source>the %1 fault requires the proxy; enable the proxy before starting the run</source>
        <translation>%1 故障需要代理；请在运行开始前启用代理</translation>
    </message>
    <message>
        <source>to renew locks, the adapter must support the &apos;extend&apos; request. %1</source>
        <translation>适配器必须支持 &apos;extend&apos; 请求才能为锁续期。%1</translation>
    </message>
    <message>
        <source>%1 before replying to the %2 request</source>
        <translation>%1，此时尚未响应 %2 请求</translation>
    </message>
    <message>
        <source>runs your own locking code, with one process per client</source>
        <translation>运行您自己的加锁代码，每个客户端一个进程</translation>
    </message>
    <message>
        <source>the guarantees depend on your lock library</source>
        <translation>具体保证取决于您的锁组件</translation>
    </message>
    <message>
        <source>shifts the simulated clocks of all clients by the offset in by= for the duration in for= (default: back by twice the TTL, for the rest of the run)</source>
        <translation>调整所有客户端的模拟时钟，by= 指定偏移量，for= 指定时长（默认：回拨两倍 TTL，直到运行结束）</translation>
    </message>
    <message>
        <source>%1 has no parameter named &apos;%2&apos; (valid parameters: %3)</source>
        <translation>%1 没有名为“%2”的参数（有效参数：%3）</translation>
    </message>
    <message>
        <source>the rate must be at most 1000000 critical sections per second</source>
        <translation>速率不能超过每秒 1000000 个临界区</translation>
    </message>
    <message>
        <source>%1 (%2 outlived their TTL); longest time until a lock was available again: %3 ms</source>
        <translation>%1 个（%2 个在 TTL 到期后仍然存在）；锁恢复可用的最长耗时：%3 毫秒</translation>
    </message>
    <message>
        <source>%1 of %2 scheduled critical sections did not run because no client acquired the lock for them. The rate was too high, or there were too few clients.</source>
        <translation>计划的 %2 个临界区中有 %1 个因未获取到锁而没有执行。原因是速率太高或客户端太少。</translation>
    </message>
    <message>
        <source>this strategy is as safe as set-nx, and waiters acquire the lock in order of arrival</source>
        <translation>与 set-nx 相同的安全性，且等待者按到达顺序获取锁</translation>
    </message>
    <message>
        <source>this strategy is as safe as set-nx, and waiters are told the lock&apos;s remaining TTL</source>
        <translation>与 set-nx 相同的安全性；等待者还能得知锁的剩余 TTL</translation>
    </message>
    <message>
        <source>this strategy is as safe as set-nx, and waiters acquire a released lock within two round trips instead of at their next poll</source>
        <translation>与 set-nx 相同的安全性；等待者在两次往返内即可获得已释放的锁，无需等到下次轮询</translation>
    </message>
    <message>
        <source>only one client holds the lock at a time, even if a minority of masters fail (assuming that clock drift and pauses are bounded)</source>
        <translation>只要时钟漂移和暂停不超出限度，即使少数主节点故障，同一时间也只有一个持有者</translation>
    </message>
    <message>
        <source>only one client holds the lock at a time, as long as the server keeps its data and every holder finishes before its lock expires</source>
        <translation>只要服务器不丢数据，且每个持有者都在锁过期前完成，同一时间就只有一个持有者</translation>
    </message>
    <message>
        <source>only one client holds the lock at a time, as long as no client is delayed</source>
        <translation>只要没有客户端出现延迟，同一时间就只有一个持有者</translation>
    </message>
    <message>
        <source>only one client holds the lock at a time, as long as the server keeps its data</source>
        <translation>只要服务器不丢失数据，同一时间就只有一个持有者</translation>
    </message>
    <message>
        <source>this strategy is as safe as set-nx, as long as no client crashes between SETNX and EXPIRE</source>
        <translation>只要没有客户端在 SETNX 和 EXPIRE 之间崩溃，安全性就与 set-nx 相同</translation>
    </message>
    <message>
        <source>no protection after the lock expires</source>
        <translation>锁过期后不提供任何保护</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>Observed holds of %1: %2 released, %3 expired.</source>
        <translation>观察到的 %1 的持有：%2 次释放，%3 次过期。</translation>
    </message>
    <message>
        <source>The lock has no TTL.</source>
        <translation>该锁没有 TTL。</translation>
    </message>
    <message>
        <source>The TTL was not observed.</source>
        <translation>未观察到 TTL。</translation>
    </message>
    <message>
        <source>The TTL is about %1.</source>
        <translation>TTL 约为 %1。</translation>
    </message>
    <message>
        <source>The longest released hold took %1.</source>
        <translation>已释放的持有中最长的一次耗时 %1。</translation>
    </message>
    <message>
        <source>A current hold has lasted %1.</source>
        <translation>当前的一次持有已持续 %1。</translation>
    </message>
    <message>
        <source>An expired hold is only a lower bound: its work may have taken much longer.</source>
        <translation>过期的持有只是一个下限：其工作可能耗时长得多。</translation>
    </message>
    <message>
        <source>The server could only be polled, so the hold times are imprecise.</source>
        <translation>只能轮询该服务器，因此持有时间不精确。</translation>
    </message>
    <message>
        <source>No TTL is proposed, because too few holds were measured; at least %1 are needed. Observe the lock for longer, or record it.</source>
        <translation>不建议新的 TTL，因为测得的持有次数太少；至少需要 %1 次。请延长观察时间，或记录该锁。</translation>
    </message>
    <message>
        <source>No TTL is proposed, because these keys are meant to expire.</source>
        <translation>不建议新的 TTL，因为这些键本来就应当过期。</translation>
    </message>
    <message>
        <source>No TTL is proposed, because the holders renew the lock. Its TTL must outlast a pause of the holder, and not the work.</source>
        <translation>不建议新的 TTL，因为持有者会为锁续期。TTL 需要长于持有者的暂停，而不必长于工作时间。</translation>
    </message>
    <message>
        <source>Keep the TTL of %1. It is at least three times as long as any observed hold.</source>
        <translation>保持 %1 的 TTL。它至少是任何已观察到的持有时间的三倍。</translation>
    </message>
    <message>
        <source>Proposed TTL: %1. Shorten the TTL only if no hold or pause ever takes that long; the observation may have missed rare slow holds.</source>
        <translation>建议的 TTL：%1。只有在任何持有或暂停都不会达到这么长时才缩短 TTL；观察可能漏掉了少见的慢速持有。</translation>
    </message>
    <message>
        <source>Proposed TTL: at least %1. This may still be too short, so measure the work or renew the lock.</source>
        <translation>建议的 TTL：至少 %1。这可能仍然太短，请测量工作耗时或为锁续期。</translation>
    </message>
    <message>
        <source>Proposed TTL: %1, which is at least three times as long as any observed hold.</source>
        <translation>建议的 TTL：%1，至少是任何已观察到的持有时间的三倍。</translation>
    </message>
    <message>
        <source>The price: after a crash, the lock would block other clients for up to %1 instead of forever.</source>
        <translation>代价：崩溃后，该锁最多会阻塞其他客户端 %1，而不是永远阻塞。</translation>
    </message>
    <message>
        <source>The price: after a crash, the lock blocks other clients for up to %1.</source>
        <translation>代价：崩溃后，该锁最多会阻塞其他客户端 %1。</translation>
    </message>
    <message>
        <source>The price: after a crash, the lock would block other clients for up to %1 instead of %2.</source>
        <translation>代价：崩溃后，该锁最多会阻塞其他客户端 %1，而不是 %2。</translation>
    </message>
    <message>
        <source>The observation does not give both a TTL and a hold time to test.</source>
        <translation>观察结果未能同时给出可供测试的 TTL 和持有时间。</translation>
    </message>
    <message>
        <source>This test runs the lock&apos;s timings on a sandbox with the built-in strategy %1. It does not test the application&apos;s code.</source>
        <translation>此测试在沙箱中用内置策略 %1 运行该锁的时间参数，并不测试应用程序的代码。</translation>
    </message>
    <message>
        <source>All times are scaled down by a factor of %1.</source>
        <translation>所有时间都缩短为原来的 1/%1。</translation>
    </message>
    <message>
        <source>Holds are limited to three times the TTL.</source>
        <translation>持有时间最多为 TTL 的三倍。</translation>
    </message>
    <message>
        <source>The work of an expired hold is assumed to take 1.5 times the TTL.</source>
        <translation>假定过期持有的工作耗时为 TTL 的 1.5 倍。</translation>
    </message>
    <message>
        <source>Waiters were not counted, so one rival is assumed.</source>
        <translation>未统计等待者，因此假定有一个竞争者。</translation>
    </message>
    <message>
        <source>no violation</source>
        <translation>没有违规</translation>
    </message>
    <message>
        <source>violated</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>未测试</translation>
    </message>
    <message>
        <source>With the present TTL of %1: %2.</source>
        <translation>使用当前的 TTL（%1）：%2。</translation>
    </message>
    <message>
        <source>With the proposed TTL of %1: %2.</source>
        <translation>使用建议的 TTL（%1）：%2。</translation>
    </message>
    <message>
        <source>No lock with a TTL survives a pause or a late reply that outlasts the TTL, or a server that loses its data. The checks do not count these as mistakes; only fencing tokens protect against them.</source>
        <translation>任何带 TTL 的锁都无法承受超过 TTL 的暂停或响应延迟，也无法承受服务器丢失数据。检查不把这些算作错误；只有防护令牌能防范它们。</translation>
    </message>
    <message>
        <source>The lock has a fixed TTL, which is too long to wait for.</source>
        <translation>该锁的 TTL 是固定的，并且过长，无法等待其过期。</translation>
    </message>
    <message>
        <source>The adapter does not keep its lock on the server and database given in the init request.</source>
        <translation>适配器没有把锁保存在 init 请求指定的服务器和数据库中。</translation>
    </message>
    <message>
        <source>The adapter does not use the &quot;key&quot; of each request.</source>
        <translation>适配器没有使用每个请求中的 &quot;key&quot;。</translation>
    </message>
    <message>
        <source>The adapter exits, hangs or breaks the protocol when it is asked to renew a lock.</source>
        <translation>适配器在被要求续期时退出、挂起或违反协议。</translation>
    </message>
    <message>
        <source>The adapter replies to &apos;extend&apos; with an error: %1</source>
        <translation>适配器对“extend”响应了错误：%1</translation>
    </message>
    <message>
        <source>The adapter sends no command for &apos;extend&apos;.</source>
        <translation>适配器没有为“extend”发送任何命令。</translation>
    </message>
    <message>
        <source>A free lock can be acquired</source>
        <translation>空闲的锁可以获取</translation>
    </message>
    <message>
        <source>A held lock cannot be acquired</source>
        <translation>已被持有的锁不能获取</translation>
    </message>
    <message>
        <source>A released lock can be acquired again</source>
        <translation>已释放的锁可以再次获取</translation>
    </message>
    <message>
        <source>A shared lock admits its stated number of holders</source>
        <translation>共享锁允许规定数量的持有者</translation>
    </message>
    <message>
        <source>The lock has the requested lifetime</source>
        <translation>锁具有所请求的存活时间</translation>
    </message>
    <message>
        <source>A renewal extends the lock</source>
        <translation>续期会延长锁</translation>
    </message>
    <message>
        <source>A former holder cannot release the lock</source>
        <translation>以前的持有者不能释放锁</translation>
    </message>
    <message>
        <source>A former holder cannot renew the lock</source>
        <translation>以前的持有者不能为锁续期</translation>
    </message>
    <message>
        <source>A lost lock stays lost</source>
        <translation>丢失的锁不会恢复</translation>
    </message>
    <message>
        <source>A refused attempt changes nothing</source>
        <translation>被拒绝的尝试不会改变任何内容</translation>
    </message>
    <message>
        <source>A refused client cannot release or renew the lock</source>
        <translation>被拒绝的客户端不能释放锁或为锁续期</translation>
    </message>
    <message>
        <source>An acquisition can be interrupted at any point</source>
        <translation>获取可以在任意位置中断</translation>
    </message>
    <message>
        <source>A renewal can be interrupted at any point</source>
        <translation>续期可以在任意位置中断</translation>
    </message>
    <message>
        <source>A release can be interrupted at any point</source>
        <translation>释放可以在任意位置中断</translation>
    </message>
    <message>
        <source>An error or a lost reply is not taken for an acquisition</source>
        <translation>错误或丢失的响应不会被当成获取成功</translation>
    </message>
    <message>
        <source>An error or a lost command is not taken for a renewal</source>
        <translation>错误或丢失的命令不会被当成续期成功</translation>
    </message>
    <message>
        <source>A renewal does not change the TTL of any key, so its failure cannot be observed.</source>
        <translation>续期不改变任何键的 TTL，因此无法观察续期是否失败。</translation>
    </message>
    <message>
        <source>A failed release is reported, and can be repeated</source>
        <translation>失败的释放会被报告，并且可以重试</translation>
    </message>
    <message>
        <source>The lock recovers from a closed connection</source>
        <translation>锁能从连接关闭中恢复</translation>
    </message>
    <message>
        <source>The lock recovers from NOSCRIPT</source>
        <translation>锁能从 NOSCRIPT 中恢复</translation>
    </message>
    <message>
        <source>This check needs at least three masters.</source>
        <translation>此项检查至少需要三个主节点。</translation>
    </message>
    <message>
        <source>The lock survives the loss of a minority of its masters</source>
        <translation>失去少数主节点后锁仍可使用</translation>
    </message>
    <message>
        <source>A minority of the masters cannot grant the lock</source>
        <translation>少数主节点不能授予锁</translation>
    </message>
    <message>
        <source>A quorum that took longer than the TTL is no acquisition</source>
        <translation>耗时超过 TTL 的多数派结果不算获取成功</translation>
    </message>
    <message>
        <source>The adapter does not offer the feature &apos;%1&apos;.</source>
        <translation>适配器不提供“%1”功能。</translation>
    </message>
    <message>
        <source>A waiter gets the lock once it is released or has expired</source>
        <translation>锁释放或过期后，等待者能得到锁</translation>
    </message>
    <message>
        <source>A waiter gets the lock after waiting for several TTLs</source>
        <translation>等待者在等待数个 TTL 之后仍能得到锁</translation>
    </message>
    <message>
        <source>The lock does not support clients with different TTLs.</source>
        <translation>该锁不支持使用不同 TTL 的客户端。</translation>
    </message>
    <message>
        <source>Two threads of one process are two clients</source>
        <translation>同一进程的两个线程是两个客户端</translation>
    </message>
    <message>
        <source>The sandbox failed: %1</source>
        <translation>沙箱出错：%1</translation>
    </message>
    <message>
        <source>The check &apos;%1&apos; has to pass first.</source>
        <translation>必须先通过“%1”检查。</translation>
    </message>
    <message>
        <source>The server starts refusing %1&apos;s writes, also inside scripts.</source>
        <translation>服务器开始拒绝 %1 的写入，包括脚本中的写入。</translation>
    </message>
    <message>
        <source>The server starts replying to %1 with errors.</source>
        <translation>服务器开始以错误响应 %1。</translation>
    </message>
    <message>
        <source>%1&apos;s connection closes before its command arrives.</source>
        <translation>%1 的连接在命令到达之前关闭。</translation>
    </message>
    <message>
        <source>%1&apos;s connection closes before the reply arrives.</source>
        <translation>%1 的连接在响应到达之前关闭。</translation>
    </message>
    <message>
        <source>The replies reach %1.</source>
        <translation>响应到达 %1。</translation>
    </message>
    <message>
        <source>The errors end.</source>
        <translation>错误结束。</translation>
    </message>
    <message>
        <source>The server closes A&apos;s connections, and accepts new ones.</source>
        <translation>服务器关闭 A 的连接，并接受新的连接。</translation>
    </message>
    <message>
        <source>The server loses its scripts.</source>
        <translation>服务器丢失了脚本。</translation>
    </message>
    <message>
        <source>A minority of the masters becomes unreachable.</source>
        <translation>少数主节点变得不可达。</translation>
    </message>
    <message>
        <source>A reaches at most half of the masters, and B reaches only the others.</source>
        <translation>A 最多只能连接一半的主节点，B 只能连接其余的主节点。</translation>
    </message>
    <message>
        <source>%1 asks the masters for the lock, and their replies are delayed.</source>
        <translation>%1 向各主节点请求锁，它们的响应被延迟。</translation>
    </message>
    <message>
        <source>%1 starts waiting for the lock.</source>
        <translation>%1 开始等待锁。</translation>
    </message>
    <message>
        <source>The adapter stopped waiting before &quot;wait_ms&quot; had passed.</source>
        <translation>适配器在 &quot;wait_ms&quot; 结束之前就停止了等待。</translation>
    </message>
    <message>
        <source>%1 is still waiting several TTLs later.</source>
        <translation>数个 TTL 之后，%1 仍在等待。</translation>
    </message>
    <message>
        <source>A and B are two threads of one process.</source>
        <translation>A 和 B 是同一进程的两个线程。</translation>
    </message>
    <message>
        <source>%1 pauses.</source>
        <translation>%1 暂停。</translation>
    </message>
    <message>
        <source>The TTL elapses.</source>
        <translation>TTL 到期。</translation>
    </message>
    <message>
        <source>A holds the lock for three times as long as B&apos;s TTL.</source>
        <translation>A 持有锁的时间达到 B 的 TTL 的三倍。</translation>
    </message>
    <message>
        <source>%1 releases the lock, and the reply is delayed.</source>
        <translation>%1 释放锁，响应被延迟。</translation>
    </message>
    <message>
        <source>%1 resumes.</source>
        <translation>%1 恢复运行。</translation>
    </message>
    <message>
        <source>%1 is killed, and several TTLs have passed.</source>
        <translation>%1 被终止，并且已过去数个 TTL。</translation>
    </message>
    <message>
        <source>%2 begins its &apos;%1&apos; operation, and pauses before it gets a reply.</source>
        <translation>%2 开始“%1”操作，并在收到响应之前暂停。</translation>
    </message>
    <message>
        <source>%2 begins its &apos;%1&apos; operation, and pauses before its next command.</source>
        <translation>%2 开始“%1”操作，并在发送下一条命令之前暂停。</translation>
    </message>
    <message>
        <source>A little more than half of the TTL elapses.</source>
        <translation>TTL 过去了一半多一点。</translation>
    </message>
    <message>
        <source>The lock did not expire in time for this check.</source>
        <translation>锁没有及时过期，无法完成此项检查。</translation>
    </message>
    <message>
        <source>Half of the TTL elapses.</source>
        <translation>TTL 过去了一半。</translation>
    </message>
    <message>
        <source>The original TTL elapses.</source>
        <translation>原来的 TTL 到期。</translation>
    </message>
    <message>
        <source>The adapter does not renew locks.</source>
        <translation>适配器不为锁续期。</translation>
    </message>
    <message>
        <source>Compare the token and delete the key in one Lua script.</source>
        <translation>在同一个 Lua 脚本中比较令牌并删除键。</translation>
    </message>
    <message>
        <source>Compare the token and set the TTL in one Lua script, and report a failure if the token differs.</source>
        <translation>在同一个 Lua 脚本中比较令牌并设置 TTL；令牌不一致时报告失败。</translation>
    </message>
    <message>
        <source>Pass &quot;ttl_ms&quot; to PX or PEXPIRE. If your code has a fixed TTL, run the test with that TTL.</source>
        <translation>将 &quot;ttl_ms&quot; 传给 PX 或 PEXPIRE。如果代码使用固定的 TTL，请用该 TTL 运行测试。</translation>
    </message>
    <message>
        <source>Generate a random token for each acquisition, and compare it when releasing or renewing.</source>
        <translation>每次获取时生成随机令牌，并在释放或续期时比较该令牌。</translation>
    </message>
    <message>
        <source>Renew only a key that still has the holder&apos;s token, and otherwise tell the holder that the lock is lost.</source>
        <translation>仅在键仍带有持有者的令牌时续期，否则告知持有者锁已丢失。</translation>
    </message>
    <message>
        <source>Keep the token per thread or per acquisition, not in an object that threads share.</source>
        <translation>按线程或按每次获取保存令牌，不要保存在线程共享的对象中。</translation>
    </message>
    <message>
        <source>Limit each wait to the holder&apos;s remaining TTL, and then try again.</source>
        <translation>每次等待不超过持有者剩余的 TTL，然后重试。</translation>
    </message>
    <message>
        <source>Compute the expiry time and the elapsed time separately for each attempt.</source>
        <translation>每次尝试时重新计算过期时间和已用时间。</translation>
    </message>
    <message>
        <source>The acquisition is refused although nobody holds the lock, so its test for a free lock is never true.</source>
        <translation>没有人持有锁，获取却被拒绝，说明判断锁空闲的条件永远不成立。</translation>
    </message>
    <message>
        <source>Check how the code reads the reply. In Lua, a missing key is false, not nil.</source>
        <translation>检查代码如何解读响应。在 Lua 中，不存在的键是 false，而不是 nil。</translation>
    </message>
    <message>
        <source>Acquiring a free lock fails with an error: %1</source>
        <translation>获取空闲的锁时出错：%1</translation>
    </message>
    <message>
        <source>Correct this error in the lock or its adapter.</source>
        <translation>请在锁或其适配器中修复此错误。</translation>
    </message>
    <message>
        <source>The client reports success although the server did not give it the lock, so it ignores the reply to its command.</source>
        <translation>服务器并未授予锁，客户端却报告成功，说明它忽略了命令的响应。</translation>
    </message>
    <message>
        <source>Check the result of SET NX, not only its error. A nil or 0 reply means that the lock is held.</source>
        <translation>检查 SET NX 的结果，而不只是检查错误。响应为 nil 或 0 表示锁已被持有。</translation>
    </message>
    <message>
        <source>The acquisition writes its token although another client holds the lock.</source>
        <translation>另一个客户端持有锁时，获取操作仍写入了自己的令牌。</translation>
    </message>
    <message>
        <source>All clients use the same token, so a second client takes the held lock for its own.</source>
        <translation>所有客户端使用相同的令牌，因此第二个客户端把已被持有的锁当成了自己的。</translation>
    </message>
    <message>
        <source>The acquisition leaves no key on the server, because the key is never written or expires at once.</source>
        <translation>获取操作没有在服务器上留下键：键从未写入，或立即过期。</translation>
    </message>
    <message>
        <source>The lock admits more holders than it should.</source>
        <translation>锁允许的持有者多于应有的数量。</translation>
    </message>
    <message>
        <source>Count the holders and add the new one in one Lua script.</source>
        <translation>在同一个 Lua 脚本中统计持有者并添加新的持有者。</translation>
    </message>
    <message>
        <source>The lock admits fewer holders than it should.</source>
        <translation>锁允许的持有者少于应有的数量。</translation>
    </message>
    <message>
        <source>Refuse a client only if a writer holds the lock or every permit is taken.</source>
        <translation>仅在写者持有锁或许可已用尽时拒绝客户端。</translation>
    </message>
    <message>
        <source>The holder&apos;s release does not free the lock.</source>
        <translation>持有者的释放操作没有释放锁。</translation>
    </message>
    <message>
        <source>Release with the key and token of the acquisition, and check the comparison in the script.</source>
        <translation>使用获取时的键和令牌来释放，并检查脚本中的比较。</translation>
    </message>
    <message>
        <source>A client that has released the lock cannot acquire it again.</source>
        <translation>已释放锁的客户端无法再次获取该锁。</translation>
    </message>
    <message>
        <source>Reset the client&apos;s own state when it releases the lock.</source>
        <translation>释放锁时重置客户端自身的状态。</translation>
    </message>
    <message>
        <source>The release frees the lock, but reports a failure.</source>
        <translation>释放操作释放了锁，却报告失败。</translation>
    </message>
    <message>
        <source>Reply with &quot;ok&quot;: true after releasing a held lock.</source>
        <translation>释放所持有的锁后，响应 &quot;ok&quot;: true。</translation>
    </message>
    <message>
        <source>The lock has no TTL, so it is never freed after its holder crashes.</source>
        <translation>锁没有 TTL，因此持有者崩溃后锁永远不会释放。</translation>
    </message>
    <message>
        <source>The TTL is 1,000 times too long, because milliseconds are passed where Redis expects seconds.</source>
        <translation>TTL 是应有值的 1000 倍，因为在 Redis 需要秒的地方传入了毫秒。</translation>
    </message>
    <message>
        <source>Use PX or PEXPIRE for milliseconds, and EX or EXPIRE for seconds.</source>
        <translation>毫秒使用 PX 或 PEXPIRE，秒使用 EX 或 EXPIRE。</translation>
    </message>
    <message>
        <source>The lock ignores the requested TTL, and always sets about %1.</source>
        <translation>锁忽略所请求的 TTL，总是设置约 %1。</translation>
    </message>
    <message>
        <source>The lock outlasts its TTL: a request for one minute sets about %1.</source>
        <translation>锁的存活时间超过其 TTL：请求一分钟，实际设置约 %1。</translation>
    </message>
    <message>
        <source>The lock expires too early: a request for one minute sets about %1.</source>
        <translation>锁过早过期：请求一分钟，实际设置约 %1。</translation>
    </message>
    <message>
        <source>The renewal is refused although the client still holds the lock.</source>
        <translation>客户端仍持有锁，续期却被拒绝。</translation>
    </message>
    <message>
        <source>Renew with the key and token of the acquisition, and check how the code reads the reply.</source>
        <translation>使用获取时的键和令牌来续期，并检查代码如何解读响应。</translation>
    </message>
    <message>
        <source>The renewal releases the lock, and still reports success.</source>
        <translation>续期操作释放了锁，却仍报告成功。</translation>
    </message>
    <message>
        <source>The renewal reports success, but does not extend the lock&apos;s TTL.</source>
        <translation>续期报告成功，但没有延长锁的 TTL。</translation>
    </message>
    <message>
        <source>The renewal removes the TTL or makes it far too long, so a crashed holder blocks everybody.</source>
        <translation>续期移除了 TTL 或使其过长，因此崩溃的持有者会阻塞所有客户端。</translation>
    </message>
    <message>
        <source>Renew with PEXPIRE and the TTL in milliseconds.</source>
        <translation>使用 PEXPIRE 和以毫秒为单位的 TTL 续期。</translation>
    </message>
    <message>
        <source>A refused attempt changes the lock of the client that holds it.</source>
        <translation>被拒绝的尝试改变了持有者的锁。</translation>
    </message>
    <message>
        <source>Set the token and the TTL only if the key is absent, and clean up only your own token.</source>
        <translation>仅在键不存在时设置令牌和 TTL，并且只清理自己的令牌。</translation>
    </message>
    <message>
        <source>Every holder writes the same token, so a client cannot tell another client&apos;s lock from its own.</source>
        <translation>所有持有者写入相同的令牌，因此客户端无法区分自己的锁和其他客户端的锁。</translation>
    </message>
    <message>
        <source>The release does not check the token, so it removes another client&apos;s lock.</source>
        <translation>释放操作不检查令牌，因此会删除其他客户端的锁。</translation>
    </message>
    <message>
        <source>The renewal does not check the token, so it changes another client&apos;s lock.</source>
        <translation>续期操作不检查令牌，因此会改变其他客户端的锁。</translation>
    </message>
    <message>
        <source>The watchdog does not check the token, so it changes another client&apos;s lock.</source>
        <translation>看门狗不检查令牌，因此会改变其他客户端的锁。</translation>
    </message>
    <message>
        <source>The renewal reports success although the lock was lost, so the client continues without it.</source>
        <translation>锁已丢失，续期却报告成功，因此客户端在没有锁的情况下继续运行。</translation>
    </message>
    <message>
        <source>The renewal sets an expired lock again, so the holder never learns that another client held it in between.</source>
        <translation>续期重新设置了已过期的锁，因此持有者无从得知其间有其他客户端持有过该锁。</translation>
    </message>
    <message>
        <source>The watchdog sets an expired lock again, so the holder never learns that another client held it in between.</source>
        <translation>看门狗重新设置了已过期的锁，因此持有者无从得知其间有其他客户端持有过该锁。</translation>
    </message>
    <message>
        <source>The client takes a failed command for a successful acquisition.</source>
        <translation>客户端把失败的命令当成了获取成功。</translation>
    </message>
    <message>
        <source>Report success only after the server has confirmed it. After an error or a lost reply, the lock is not held.</source>
        <translation>仅在服务器确认后报告成功。出错或响应丢失后，应视为未持有锁。</translation>
    </message>
    <message>
        <source>The client takes a failed command for a successful renewal.</source>
        <translation>客户端把失败的命令当成了续期成功。</translation>
    </message>
    <message>
        <source>Report the error, and stop working before the last confirmed TTL elapses.</source>
        <translation>报告错误，并在最后一次确认的 TTL 结束前停止工作。</translation>
    </message>
    <message>
        <source>The release reports success although its command failed, so other clients wait until the lock expires.</source>
        <translation>命令已失败，释放操作却报告成功，因此其他客户端要等到锁过期。</translation>
    </message>
    <message>
        <source>Report the error, so that the caller can log it or try again.</source>
        <translation>报告错误，以便调用方记录或重试。</translation>
    </message>
    <message>
        <source>A release that failed cannot be repeated, so other clients wait until the lock expires.</source>
        <translation>失败的释放操作无法重试，因此其他客户端要等到锁过期。</translation>
    </message>
    <message>
        <source>Keep the token until the server has confirmed the release.</source>
        <translation>在服务器确认释放之前保留令牌。</translation>
    </message>
    <message>
        <source>After its connection is closed, the client never acquires a lock again.</source>
        <translation>连接关闭后，客户端再也无法获取锁。</translation>
    </message>
    <message>
        <source>Discard a failed connection, and open a new one for the next command.</source>
        <translation>丢弃失败的连接，并为下一条命令建立新连接。</translation>
    </message>
    <message>
        <source>The client does not load its scripts again after NOSCRIPT, so the lock stops working after a restart or failover.</source>
        <translation>客户端在 NOSCRIPT 之后不重新加载脚本，因此重启或故障转移后锁无法再使用。</translation>
    </message>
    <message>
        <source>After NOSCRIPT, send the script with EVAL.</source>
        <translation>收到 NOSCRIPT 后，用 EVAL 发送脚本。</translation>
    </message>
    <message>
        <source>The lock stops working when a minority of its masters is unreachable, although the others form a quorum.</source>
        <translation>少数主节点不可达时锁就无法使用，尽管其余节点仍构成多数派。</translation>
    </message>
    <message>
        <source>Count an error as one missing vote, and continue with the other masters.</source>
        <translation>把错误计为缺少一票，并继续请求其他主节点。</translation>
    </message>
    <message>
        <source>The client accepts the lock without a majority of all masters.</source>
        <translation>客户端在未得到全部主节点中多数同意时就接受了锁。</translation>
    </message>
    <message>
        <source>Require more than half of all configured masters, including unreachable ones.</source>
        <translation>要求所有已配置的主节点（包括不可达的节点）中超过半数同意。</translation>
    </message>
    <message>
        <source>The client accepts a quorum that took longer than the TTL, so it is granted a lock that has already expired.</source>
        <translation>客户端接受了耗时超过 TTL 的多数派结果，因此得到的是已过期的锁。</translation>
    </message>
    <message>
        <source>Subtract the elapsed time from the TTL, and fail if nothing is left.</source>
        <translation>从 TTL 中减去已用时间；若没有剩余则判为失败。</translation>
    </message>
    <message>
        <source>The acquisition checks the lock and writes it in separate commands, so two clients can both find it free.</source>
        <translation>获取操作用不同的命令检查和写入锁，因此两个客户端可能都认为锁空闲。</translation>
    </message>
    <message>
        <source>A later command of the acquisition does not check the token, so it changes another client&apos;s lock.</source>
        <translation>获取操作的后续命令不检查令牌，因此会改变其他客户端的锁。</translation>
    </message>
    <message>
        <source>The key and its TTL are set by separate commands, so a crash between them leaves a lock that never expires.</source>
        <translation>键和 TTL 由不同的命令设置，因此在两者之间崩溃会留下永不过期的锁。</translation>
    </message>
    <message>
        <source>Set the key and its TTL in one command, such as SET key token NX PX milliseconds.</source>
        <translation>用一条命令同时设置键和 TTL，例如 SET key token NX PX milliseconds。</translation>
    </message>
    <message>
        <source>A crash in the middle of an operation blocks other clients for much longer than the TTL.</source>
        <translation>在操作中途崩溃会阻塞其他客户端，时间远超 TTL。</translation>
    </message>
    <message>
        <source>Use the requested TTL in every command that writes a key.</source>
        <translation>在每条写入键的命令中都使用所请求的 TTL。</translation>
    </message>
    <message>
        <source>The release checks the token and deletes the key in separate commands, so it can delete the next holder&apos;s lock.</source>
        <translation>释放操作用不同的命令检查令牌和删除键，因此可能删除下一个持有者的锁。</translation>
    </message>
    <message>
        <source>The renewal checks the token and sets the TTL in separate commands, so it can change the next holder&apos;s lock.</source>
        <translation>续期操作用不同的命令检查令牌和设置 TTL，因此可能改变下一个持有者的锁。</translation>
    </message>
    <message>
        <source>The blocking acquisition reports success while another client still holds the lock.</source>
        <translation>另一个客户端仍持有锁时，阻塞式获取就报告了成功。</translation>
    </message>
    <message>
        <source>Report a failure when the wait ends without the lock.</source>
        <translation>等待结束而未得到锁时，报告失败。</translation>
    </message>
    <message>
        <source>The waiter does not acquire the lock after it is released.</source>
        <translation>锁释放后，等待者没有获取到锁。</translation>
    </message>
    <message>
        <source>The waiter does not notice that the lock has expired, because it only waits for a release.</source>
        <translation>等待者只等待释放，因此没有察觉锁已过期。</translation>
    </message>
    <message>
        <source>A client that has waited for longer than the TTL no longer acquires the lock when it is released.</source>
        <translation>等待时间超过 TTL 的客户端在锁释放后无法再获取锁。</translation>
    </message>
    <message>
        <source>The waiter reports success, but its lock has already expired or was never written.</source>
        <translation>等待者报告成功，但它的锁已过期或从未写入。</translation>
    </message>
    <message>
        <source>A second thread acquires a held lock, because the lock identifies its holder by process.</source>
        <translation>锁按进程识别持有者，因此第二个线程获取了已被持有的锁。</translation>
    </message>
    <message>
        <source>Threads share one token, so one thread releases another thread&apos;s lock.</source>
        <translation>线程共用一个令牌，因此一个线程会释放另一个线程的锁。</translation>
    </message>
    <message>
        <source>A thread&apos;s refused attempt replaces the token of the thread that holds the lock, which then cannot release it.</source>
        <translation>一个线程被拒绝的尝试替换了持有锁的线程的令牌，导致后者无法释放锁。</translation>
    </message>
    <message>
        <source>A release clears the shared token after the key is gone, which erases the token of a thread that has just acquired the lock.</source>
        <translation>释放操作在键删除之后才清除共享的令牌，从而抹掉了刚获取锁的线程的令牌。</translation>
    </message>
    <message>
        <source>A client could not acquire a free lock to begin this check.</source>
        <translation>客户端无法获取空闲的锁，因此无法开始此项检查。</translation>
    </message>
    <message>
        <source>%1&apos;s lock is gone, although %1 still holds it.</source>
        <translation>%1 的锁已消失，但 %1 仍在持有它。</translation>
    </message>
    <message>
        <source>%1&apos;s lock now has another token.</source>
        <translation>%1 的锁现在带有另一个令牌。</translation>
    </message>
    <message>
        <source>%1&apos;s lock now expires at another time.</source>
        <translation>%1 的锁的过期时间已改变。</translation>
    </message>
    <message>
        <source>%1 acquires the lock.</source>
        <translation>%1 获取了锁。</translation>
    </message>
    <message>
        <source>%1 tries to acquire the lock, and reports an error.</source>
        <translation>%1 尝试获取锁，并报告错误。</translation>
    </message>
    <message>
        <source>%1 tries to acquire the lock, and is refused.</source>
        <translation>%1 尝试获取锁，但被拒绝。</translation>
    </message>
    <message>
        <source>%1 renews the lock, and reports success.</source>
        <translation>%1 为锁续期，并报告成功。</translation>
    </message>
    <message>
        <source>%1 tries to renew the lock, and reports an error.</source>
        <translation>%1 尝试为锁续期，并报告错误。</translation>
    </message>
    <message>
        <source>%1 tries to renew the lock, and reports it as lost.</source>
        <translation>%1 尝试为锁续期，并报告锁已丢失。</translation>
    </message>
    <message>
        <source>%1 releases the lock, and reports success.</source>
        <translation>%1 释放锁，并报告成功。</translation>
    </message>
    <message>
        <source>%1 tries to release the lock, and reports an error.</source>
        <translation>%1 尝试释放锁，并报告错误。</translation>
    </message>
    <message>
        <source>%1 tries to release the lock, and reports it as lost.</source>
        <translation>%1 尝试释放锁，并报告锁已丢失。</translation>
    </message>
    <message>
        <source>The adapter failed during this check, and was restarted: %1</source>
        <translation>适配器在此项检查期间出错，已重新启动：%1</translation>
    </message>
    <message>
        <source>The clients did not finish their steps within the lock&apos;s lifetime, even with longer TTLs. The machine may be overloaded.</source>
        <translation>即使使用更长的 TTL，客户端也未能在锁的存活时间内完成各个步骤。机器可能负载过高。</translation>
    </message>
    <message>
        <source>Checks: %1</source>
        <translation>检查：%1</translation>
    </message>
    <message>
        <source>A violation was expected, but none occurred.</source>
        <translation>预期会出现违规，但实际没有发生。</translation>
    </message>
    <message>
        <source>Verdict of the load: %1. Runs with violations: %2 of %3.</source>
        <translation>负载的结论：%1。%3 次运行中有 %2 次出现违规。</translation>
    </message>
    <message>
        <source>Both clients were inside the critical section at the same time.</source>
        <translation>两个客户端同时处于临界区内。</translation>
    </message>
    <message>
        <source>The second client overwrote an update that it had not read.</source>
        <translation>第二个客户端覆盖了它未曾读取的更新。</translation>
    </message>
    <message>
        <source>The second client deleted a lock held by the first client.</source>
        <translation>第二个客户端删除了第一个客户端持有的锁。</translation>
    </message>
    <message>
        <source>The second client extended a lock that it no longer held.</source>
        <translation>第二个客户端在已不再持有锁的情况下为其续期。</translation>
    </message>
    <message>
        <source>A new fencing token was not greater than a previously issued token.</source>
        <translation>新的防护令牌不大于先前发放的令牌。</translation>
    </message>
    <message>
        <source>An orphaned lock did not expire at the end of its lease.</source>
        <translation>没有持有者的锁未在租约结束时过期。</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>A client paused for %1, which is longer than the lock&apos;s TTL of %2. Use fencing tokens.</source>
        <translation>一个客户端暂停了 %1，超过了锁的 TTL（%2）。请使用防护令牌。</translation>
    </message>
    <message>
        <source>A client paused for longer than the lock&apos;s TTL of %1. Use fencing tokens.</source>
        <translation>一个客户端的暂停时间超过了锁的 TTL（%1）。请使用防护令牌。</translation>
    </message>
    <message>
        <source>A client kept working after its lease expired. Raise the TTL, or renew the lock.</source>
        <translation>一个客户端在租约过期后仍在工作。请增大 TTL，或为锁续期。</translation>
    </message>
    <message>
        <source>A client proceeded even though the server refused the lock request. Check the reply to the acquire command.</source>
        <translation>一个客户端在加锁请求被服务器拒绝后仍继续执行。请检查加锁命令的响应。</translation>
    </message>
    <message>
        <source>A clock jump caused a client to treat an expired lease as valid. Use a monotonic clock and fencing tokens.</source>
        <translation>时钟跳变使客户端误以为已过期的租约仍然有效。请使用单调时钟和防护令牌。</translation>
    </message>
    <message>
        <source>A client deleted another client&apos;s lock. Check the token and delete the key in a single script.</source>
        <translation>一个客户端删除了其他客户端的锁。请在同一个脚本中校验令牌并删除键。</translation>
    </message>
    <message>
        <source>A client renewed a lock that it no longer held. Check the token and renew the lock in a single script.</source>
        <translation>一个客户端为已不再持有的锁续期。请在同一个脚本中校验令牌并为锁续期。</translation>
    </message>
    <message>
        <source>The server lost an active lock during a restart or failover. Use Redlock with persistence, or a consensus store.</source>
        <translation>服务器在重启或故障转移期间丢失了仍在使用的锁。请使用开启持久化的 Redlock，或基于共识的存储。</translation>
    </message>
    <message>
        <source>A lock outlived its holder because it had no TTL. Acquire the lock with a single SET NX PX command.</source>
        <translation>锁没有 TTL，持有者退出后仍然存在。请用一条 SET NX PX 命令加锁。</translation>
    </message>
    <message>
        <source>Two clients were granted the same lock. Make sure that your code checks the reply to the acquire command, and that only the holder can release the lock.</source>
        <translation>两个客户端获得了同一个锁。请确认代码检查了加锁命令的响应，并且只有持有者才能释放锁。</translation>
    </message>
    <message>
        <source>Two clients were granted the same lock. Acquire the lock atomically, and check whether the server is evicting keys.</source>
        <translation>两个客户端获得了同一个锁。请保证加锁的原子性，并检查服务器是否在淘汰键。</translation>
    </message>
    <message>
        <source>The cause could not be determined.</source>
        <translation>无法确定原因。</translation>
    </message>
    <message>
        <source>The lock was not tested, because no critical section was checked.</source>
        <translation>没有检查任何临界区，因此该锁未经测试。</translation>
    </message>
    <message>
        <source>The lock was not tested, because the run ended before any hold did. Run it for longer than the hold time of %1, or divide the TTL and the hold time by the same number.</source>
        <translation>该锁未经测试，因为运行结束时还没有任何一次持有结束。请让运行时间长于 %1 的持有时间，或将 TTL 和持有时间除以同一个数。</translation>
    </message>
    <message numerus="yes">
        <source>%1 passed: no violations in %2 critical sections.</source>
        <translation>
            <numerusform>%1 通过：%2 个临界区中没有违规。</numerusform>
        </translation>
    </message>
    <message>
        <source>No valid order of operations can explain the lock service&apos;s replies.</source>
        <translation>没有任何有效的操作顺序能解释锁服务的响应。</translation>
    </message>
    <message>
        <source>The lock failed %1 of the %2 checks.</source>
        <translation>该锁在 %2 项检查中有 %1 项失败。</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 项失败</translation>
    </message>
    <message>
        <source>%1 passed</source>
        <translation>%1 项通过</translation>
    </message>
    <message>
        <source>%1 with a remark</source>
        <translation>%1 项有备注</translation>
    </message>
    <message>
        <source>%1 not tested</source>
        <translation>%1 项未测试</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>通过</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>remark</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>Cause: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>修复：%1</translation>
    </message>
    <message>
        <source>After an error, the acquisition cleans up without checking the token, so it removes another client&apos;s lock.</source>
        <translation>获取出错后，清理时未检查令牌，因此会删除其他客户端的锁。</translation>
    </message>
    <message>
        <source>After an error, delete the key only if it has your own token, or let it expire.</source>
        <translation>出错后，仅当键中是自己的令牌时才删除它，否则让它过期。</translation>
    </message>
    <message>
        <source>The acquisition checks and replaces an expired lock in separate commands, so two clients can both take it over.</source>
        <translation>获取操作用不同的命令检查并替换已过期的锁，因此两个客户端可能同时接管它。</translation>
    </message>
    <message>
        <source>Acquire with SET NX PX, so that Redis expires the lock, or check and replace it in one Lua script.</source>
        <translation>使用 SET NX PX 获取锁，让 Redis 使其过期；或在一个 Lua 脚本中检查并替换它。</translation>
    </message>
</context>
<context>
    <name>lockscope::StressLab</name>
    <message>
        <source>Overlap</source>
        <translation>重叠</translation>
    </message>
    <message>
        <source>Lost update</source>
        <translation>更新丢失</translation>
    </message>
    <message>
        <source>Orphan</source>
        <translation>孤儿锁</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Refusal ignored</source>
        <translation>忽略拒绝</translation>
    </message>
    <message>
        <source>Lease too short</source>
        <translation>租约太短</translation>
    </message>
    <message>
        <source>Client paused</source>
        <translation>客户端停顿</translation>
    </message>
    <message>
        <source>Clock jumped</source>
        <translation>时钟跳变</translation>
    </message>
    <message>
        <source>Server lost data</source>
        <translation>服务器丢失数据</translation>
    </message>
    <message>
        <source>No lease</source>
        <translation>没有租约</translation>
    </message>
    <message>
        <source>Granted twice</source>
        <translation>授予了两次</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 µs</source>
        <translation>%1 µs</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 M</source>
        <translation>%1 M</translation>
    </message>
    <message>
        <source>%1 k</source>
        <translation>%1 k</translation>
    </message>
    <message numerus="yes">
        <source>%Ln overlaps</source>
        <translation>
            <numerusform>%Ln 次重叠</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lost updates</source>
        <translation>
            <numerusform>%Ln 次更新丢失</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln stale writes</source>
        <translation>
            <numerusform>%Ln 次过期写入</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln orphans</source>
        <translation>
            <numerusform>%Ln 个孤儿锁</numerusform>
        </translation>
    </message>
    <message>
        <source>Foreign release</source>
        <translation>释放了其他客户端的锁</translation>
    </message>
    <message>
        <source>Foreign renewal</source>
        <translation>续期了其他客户端的锁</translation>
    </message>
    <message>
        <source>Fencing token decreased</source>
        <translation>防护令牌变小</translation>
    </message>
    <message>
        <source>Deleted by another client</source>
        <translation>被其他客户端删除</translation>
    </message>
    <message>
        <source>Renewed by another client</source>
        <translation>被其他客户端续期</translation>
    </message>
    <message>
        <source>The cause could not be determined.</source>
        <translation>无法确定原因。</translation>
    </message>
    <message>
        <source>The client relied on a clock that had jumped.</source>
        <translation>客户端依赖的时钟发生了跳变。</translation>
    </message>
    <message>
        <source>The lock was acquired without a TTL, so it never expires.</source>
        <translation>获取锁时未设置 TTL，因此该锁永不过期。</translation>
    </message>
    <message>
        <source>The lock service granted the lock to both clients.</source>
        <translation>锁服务将锁授予了两个客户端。</translation>
    </message>
    <message numerus="yes">
        <source>%Ln deletions of another client&apos;s lock</source>
        <translation>
            <numerusform>%Ln 次删除其他客户端的锁</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln renewals of another client&apos;s lock</source>
        <translation>
            <numerusform>%Ln 次为其他客户端的锁续期</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln fencing token regressions</source>
        <translation>
            <numerusform>%Ln 次防护令牌回退</numerusform>
        </translation>
    </message>
    <message>
        <source>A client renewed another client&apos;s lock because it did not check the token.</source>
        <translation>某个客户端未校验令牌，误为其他客户端的锁续期。</translation>
    </message>
    <message>
        <source>The client resumed from a pause after its lease had expired.</source>
        <translation>客户端从暂停中恢复时，其租约已过期。</translation>
    </message>
    <message>
        <source>The client proceeded even though the server refused the lock.</source>
        <translation>客户端未能获取锁，却仍继续执行。</translation>
    </message>
    <message>
        <source>The server restarted and lost its data, or a replica without the lock was promoted.</source>
        <translation>服务器重启后丢失了数据，或者尚未同步该锁的副本被提升为主节点。</translation>
    </message>
    <message>
        <source>The critical section outlasted the lease.</source>
        <translation>临界区的耗时超过了租约时长。</translation>
    </message>
    <message>
        <source>Another client deleted the lock earlier without checking the token.</source>
        <translation>其他客户端此前未校验令牌就删除了该锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::StressLabWindow</name>
    <message>
        <source>&amp;Start</source>
        <translation>开始(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Export</source>
        <translation>导出(&amp;E)</translation>
    </message>
    <message>
        <source>Stress lab</source>
        <translation>压力实验室</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <translation>运行(&amp;R)</translation>
    </message>
    <message>
        <source>Co&amp;mpare</source>
        <translation>比较(&amp;M)</translation>
    </message>
    <message>
        <source>Progress of the run</source>
        <translation>运行进度</translation>
    </message>
    <message>
        <source>Start the run (Ctrl+Enter)</source>
        <translation>开始运行（Ctrl+Enter）</translation>
    </message>
    <message>
        <source>Export the report</source>
        <translation>导出报告</translation>
    </message>
    <message>
        <source>HTML (*.html)</source>
        <translation>HTML (*.html)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Run settings</source>
        <translation>运行设置</translation>
    </message>
    <message>
        <source>Stop the load, undo all faults, and remove the keys (Ctrl+.)</source>
        <translation>停止负载、撤销所有故障并删除键（Ctrl+.）</translation>
    </message>
    <message>
        <source>Readable report (&amp;HTML)…</source>
        <translation>可读报告（&amp;HTML）…</translation>
    </message>
    <message>
        <source>Full data (&amp;JSON)…</source>
        <translation>完整数据（&amp;JSON）…</translation>
    </message>
    <message>
        <source>The report was exported.</source>
        <translation>报告已导出。</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>停止</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Server:</source>
        <translation>服务器：</translation>
    </message>
    <message>
        <source>&amp;Open the history</source>
        <translation>打开历史(&amp;O)</translation>
    </message>
    <message>
        <source>Cop&amp;y as command</source>
        <translation>复制为命令(&amp;Y)</translation>
    </message>
    <message>
        <source>Test results (J&amp;Unit XML)…</source>
        <translation>测试结果（JUnit XML）(&amp;U)…</translation>
    </message>
    <message>
        <source>Copy the lockscope-cli command that runs these settings</source>
        <translation>复制按这些设置运行的 lockscope-cli 命令</translation>
    </message>
    <message>
        <source>Stop the current run before you test another lock.</source>
        <translation>请先停止当前运行，再测试另一个锁。</translation>
    </message>
    <message>
        <source>The form has the lock&apos;s timings. Click Start to test them.</source>
        <translation>表单中已填入该锁的时间参数。点击“开始”进行测试。</translation>
    </message>
    <message>
        <source>Enter the lock&apos;s TTL and hold time, and click Start.</source>
        <translation>请输入锁的 TTL 和持有时间，然后点击“开始”。</translation>
    </message>
    <message>
        <source>The command was copied.</source>
        <translation>命令已复制。</translation>
    </message>
    <message>
        <source>JUnit XML (*.xml)</source>
        <translation>JUnit XML (*.xml)</translation>
    </message>
</context>
<context>
    <name>lockscope::Suspicions</name>
    <message>
        <source>, %1 missed</source>
        <translation>，错过 %1 次</translation>
    </message>
    <message>
        <source>However, the lock was renewed %1 ago, possibly from another connection.</source>
        <translation>但该锁在 %1前被续期过，可能是通过其他连接。</translation>
    </message>
    <message>
        <source>no renewal observed</source>
        <translation>未观察到续期</translation>
    </message>
    <message>
        <source>renewed %1 ago; too few renewals to determine an interval</source>
        <translation>%1前续期；续期次数太少，无法确定间隔</translation>
    </message>
    <message>
        <source>renewed every %1, most recently %2 ago</source>
        <translation>每 %1续期一次，最近一次在 %2前</translation>
    </message>
    <message>
        <source>The lock has no TTL and never expires, even if its holder crashes. It has been held for at least %1.</source>
        <translation>此锁没有 TTL，即使持有者崩溃也永不过期。已持有至少 %1。</translation>
    </message>
    <message>
        <source>The lock has no TTL and never expires, even if its holder crashes. It has been held for at most %1.</source>
        <translation>此锁没有 TTL，即使持有者崩溃也永不过期。已持有最多 %1。</translation>
    </message>
    <message>
        <source>The lock has no TTL and never expires, even if its holder crashes. It has been held for %1.</source>
        <translation>此锁没有 TTL，即使持有者崩溃也永不过期。已持有 %1。</translation>
    </message>
    <message>
        <source>This can also happen if the client has reconnected under a different name.</source>
        <translation>客户端以其他名称重新连接时也会出现这种情况。</translation>
    </message>
    <message>
        <source>The lock was being renewed every %1, but renewals have stopped. Last renewal: %2 ago. Missed renewals: %3. The lock will expire unless it is renewed again.</source>
        <translation>该锁原本每 %1续期一次，但续期已停止。上次续期：%2前。错过的续期：%3 次。如果不再续期，该锁将会过期。</translation>
    </message>
    <message>
        <source>The lock has been held for %1 without a renewal. It expires in %2.</source>
        <translation>该锁已被持有 %1，期间未续期，将在 %2后过期。</translation>
    </message>
    <message>
        <source>The token refers to connection %1 (%2), which no longer exists. The connection was last seen %3 ago.</source>
        <translation>令牌指向的连接 %1（%2）现已不存在，最后一次出现是在 %3前。</translation>
    </message>
    <message>
        <source>The lock has been held for %1. Locks matching %3 are usually held for at most %4 (sample size: %2).</source>
        <translation>该锁已被持有 %1。匹配 %3 的锁通常最多持有 %4（样本数：%2）。</translation>
    </message>
    <message>
        <source>The lock has no TTL and never expires, even if its holder crashes. Its age is unknown, because the key has been written again with the same token.</source>
        <translation>该锁没有 TTL，即使持有者崩溃也不会过期。该键曾以相同令牌被再次写入，因此持有时长未知。</translation>
    </message>
    <message>
        <source>The lock has been held for %1. It expires in %2.</source>
        <translation>此锁已被持有 %1，将在 %2后过期。</translation>
    </message>
    <message>
        <source>the library does not renew this lock by itself</source>
        <translation>锁组件不会自动为此锁续期</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>The lock was being renewed every %1, but renewals have stopped. Last renewal: %2 ago. Its TTL has since elapsed.</source>
        <translation>该锁原本每 %1续期一次，但续期已停止。上次续期：%2前。其 TTL 现已到期。</translation>
    </message>
</context>
<context>
    <name>lockscope::TabSummaryText</name>
    <message>
        <source>Demo</source>
        <translation>演示</translation>
    </message>
    <message>
        <source>New tab</source>
        <translation>新标签页</translation>
    </message>
    <message>
        <source>Recording file</source>
        <translation>录制文件</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>正在连接</translation>
    </message>
    <message>
        <source>Scanning</source>
        <translation>正在扫描</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>Not responding</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>无法连接</translation>
    </message>
    <message>
        <source>Connection failed</source>
        <translation>连接失败</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>未连接</translation>
    </message>
</context>
<context>
    <name>lockscope::TableControl</name>
    <message>
        <source>Locks</source>
        <translation>锁</translation>
    </message>
    <message>
        <source>&amp;Mark as</source>
        <translation>标记为(&amp;M)</translation>
    </message>
    <message>
        <source>The change to your views was not saved.</source>
        <translation>对视图的更改未保存。</translation>
    </message>
    <message>
        <source>A &amp;lock</source>
        <translation>锁(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Not a lock</source>
        <translation>不是锁(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Remove mark</source>
        <translation>移除标记(&amp;R)</translation>
    </message>
    <message numerus="yes">
        <source>%Ln keys are no longer treated as locks. To undo this, choose Mark as › Remove mark.</source>
        <translation>
            <numerusform>%Ln 个键不再被视为锁。要撤销，请选择“标记为 › 移除标记”。</numerusform>
        </translation>
    </message>
    <message>
        <source>The locks were not selected: you can select at most %L1 at a time.</source>
        <translation>未选中这些锁：一次最多只能选择 %L1 个。</translation>
    </message>
    <message>
        <source>The list has %L1 locks. Use the filter to narrow it first.</source>
        <translation>列表中有 %L1 个锁。请先用筛选条件缩小范围。</translation>
    </message>
</context>
<context>
    <name>lockscope::TargetCard</name>
    <message>
        <source>Already gone</source>
        <translation>已不存在</translation>
    </message>
    <message>
        <source>Holder changed</source>
        <translation>持有者变更</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>已被拒绝</translation>
    </message>
    <message>
        <source>Outcome unknown</source>
        <translation>结果未知</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Holder token</source>
        <translation>持有者令牌</translation>
    </message>
    <message>
        <source>fingerprint %1</source>
        <translation>指纹 %1</translation>
    </message>
    <message>
        <source>Key:</source>
        <translation>键：</translation>
    </message>
    <message>
        <source>Held for:</source>
        <translation>已持有：</translation>
    </message>
    <message>
        <source>Remaining:</source>
        <translation>剩余时间：</translation>
    </message>
    <message>
        <source>%1; renewals seen: %2</source>
        <translation>%1；观察到的续期次数：%2</translation>
    </message>
    <message>
        <source>Still held with this token.</source>
        <translation>该锁仍以此令牌持有。</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>Not read</source>
        <translation>未读取</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>已完成</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>无需操作</translation>
    </message>
    <message>
        <source>Not sent</source>
        <translation>未发送</translation>
    </message>
    <message>
        <source>%1:</source>
        <translation>%1：</translation>
    </message>
    <message>
        <source>Masters</source>
        <translation>主节点</translation>
    </message>
    <message>
        <source>Database:</source>
        <translation>数据库：</translation>
    </message>
    <message>
        <source>Not confirmed</source>
        <translation>未确认</translation>
    </message>
    <message>
        <source>New holder</source>
        <translation>新持有者</translation>
    </message>
    <message>
        <source>The holder is alive: it renewed the lock after you selected it.</source>
        <translation>持有者仍在运行：它在您选择该锁之后进行了续期。</translation>
    </message>
    <message>
        <source>Check now</source>
        <translation>立即检查</translation>
    </message>
    <message>
        <source>Holders:</source>
        <translation>持有者：</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>变化内容</translation>
    </message>
    <message>
        <source>Checking</source>
        <translation>正在检查</translation>
    </message>
    <message>
        <source>Reading the current holder…</source>
        <translation>正在读取当前持有者…</translation>
    </message>
    <message>
        <source>The server has not replied for %1. The current holder is unknown.</source>
        <translation>服务器已有 %1没有响应。当前持有者未知。</translation>
    </message>
    <message>
        <source>The lock is still held.</source>
        <translation>锁仍被持有。</translation>
    </message>
    <message>
        <source>The key no longer exists. There is nothing to release.</source>
        <translation>该键已不存在，无需释放。</translation>
    </message>
    <message>
        <source>The lock could not be read and will not be released: %1</source>
        <translation>无法读取该锁，因此不会释放：%1</translation>
    </message>
    <message>
        <source>Holder:</source>
        <translation>持有者：</translation>
    </message>
    <message>
        <source>Token:</source>
        <translation>令牌：</translation>
    </message>
    <message>
        <source>The TTL was removed after you selected the lock, so the lock will never expire.</source>
        <translation>您选择该锁之后，其 TTL 被移除，因此锁永远不会过期。</translation>
    </message>
    <message>
        <source>A TTL was set after you selected the lock, so the lock will expire automatically.</source>
        <translation>您选择该锁之后，该锁已设置 TTL，因此会自动过期。</translation>
    </message>
    <message>
        <source>Release the new holder&apos;s lock</source>
        <translation>释放新持有者的锁</translation>
    </message>
    <message>
        <source>no longer held by this holder</source>
        <translation>此持有者已不再持有该锁</translation>
    </message>
    <message>
        <source>The value is not a token, so releasing this lock requires skipping the token check.</source>
        <translation>该值不是令牌，因此释放该锁时必须跳过令牌校验。</translation>
    </message>
    <message>
        <source>Unknown: this lock&apos;s state could not be confirmed with the server.</source>
        <translation>未知：无法向服务器确认此锁的状态。</translation>
    </message>
    <message>
        <source>The command was sent, but the reply was lost. The command is not retried. Lockscope checks the lock as soon as the server responds again.</source>
        <translation>命令已发送，但响应丢失。命令不会重试。服务器恢复响应后，Lockscope 会立即检查该锁。</translation>
    </message>
    <message>
        <source>The lock was renewed after you selected it, so the holder or its watchdog is alive.</source>
        <translation>您选择该锁之后，锁已被续期，说明持有者或其看门狗仍在运行。</translation>
    </message>
    <message>
        <source>The lock changed holders after you selected it. If you continue, the new holder&apos;s lock will be released.</source>
        <translation>在您选中此锁之后，其持有者已变更。如果继续，将释放新持有者的锁。</translation>
    </message>
    <message>
        <source>The lock is now held by %1. It will be released regardless of who holds it.</source>
        <translation>该锁现由 %1 持有。无论持有者是谁，该锁都会被释放。</translation>
    </message>
    <message>
        <source>The holder changed after you selected the lock and is now %1. To release the lock, select the new holder.</source>
        <translation>您选择该锁之后，持有者已变为 %1。要释放该锁，请选择新持有者。</translation>
    </message>
    <message>
        <source>Every holder writes the same token, so make sure that the holder has not changed.</source>
        <translation>所有持有者写入的令牌都相同，请确认持有者没有变更。</translation>
    </message>
    <message>
        <source>Alive?</source>
        <translation>存活？</translation>
    </message>
    <message>
        <source>Your selection did not include a holder, and the lock is now held by %1. To release the lock, select that holder.</source>
        <translation>你的选择未包含持有者，该锁现在由 %1 持有。要释放该锁，请选择该持有者。</translation>
    </message>
</context>
<context>
    <name>lockscope::TextFile</name>
    <message>
        <source>line %1, column %2: %3</source>
        <translation>第 %1 行，第 %2 列：%3</translation>
    </message>
    <message>
        <source>the full-width character %1 (%2) does not match the ASCII character %3</source>
        <translation>全角字符 %1（%2）与 ASCII 字符 %3 不匹配</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>文件为空</translation>
    </message>
    <message>
        <source>a string must end on the line where it begins</source>
        <translation>字符串不能跨行</translation>
    </message>
    <message>
        <source>JSON does not allow comments</source>
        <translation>JSON 中不能有注释</translation>
    </message>
    <message>
        <source>there is an extra comma</source>
        <translation>有多余的逗号</translation>
    </message>
    <message>
        <source>remove the backtick (`), which may have been copied from a chat or web page</source>
        <translation>请删除反引号（`），它可能是从聊天或网页中复制来的</translation>
    </message>
    <message>
        <source>strings must be enclosed in straight double quotes</source>
        <translation>字符串必须用英文直双引号括起</translation>
    </message>
    <message>
        <source>the path is a folder</source>
        <translation>该路径是文件夹</translation>
    </message>
    <message>
        <source>the file is larger than %1 KiB</source>
        <translation>文件大于 %1 KiB</translation>
    </message>
    <message>
        <source>the byte 0x%1, which is not valid UTF-8</source>
        <translation>无效的 UTF-8 字节 0x%1</translation>
    </message>
    <message>
        <source>the trailing space is treated as part of the name</source>
        <translation>末尾的空格会被当作名称的一部分</translation>
    </message>
    <message>
        <source>the text contains an invisible character: %1</source>
        <translation>文本包含不可见字符：%1</translation>
    </message>
    <message>
        <source>%1 contains a separate combining accent (%2), so it does not match the precomposed character (%3)</source>
        <translation>%1 含有单独的组合重音符（%2），因此与预组合字符（%3）不匹配</translation>
    </message>
    <message>
        <source>the curly quote %1 is treated as part of the name; remove the quote</source>
        <translation>弯引号 %1 会被当作名称的一部分；请删除该引号</translation>
    </message>
    <message>
        <source>the trailing %1 is treated as part of the name. Remove it, or write \%1 if that character belongs in the name</source>
        <translation>末尾的 %1 会被当作名称的一部分。请将其删除；如果名称确实以该字符结尾，请写作 \%1</translation>
    </message>
</context>
<context>
    <name>lockscope::Trace</name>
    <message>
        <source>the capture contains no commands</source>
        <translation>捕获内容中没有命令</translation>
    </message>
    <message>
        <source>the file is UTF-16; convert it with: iconv -f UTF-16 -t UTF-8</source>
        <translation>文件为 UTF-16 编码；请用以下命令转换：iconv -f UTF-16 -t UTF-8</translation>
    </message>
    <message>
        <source>the file is not MONITOR output; create a capture with: redis-cli MONITOR &gt; FILE</source>
        <translation>文件不是 MONITOR 输出；请用以下命令捕获：redis-cli MONITOR &gt; FILE</translation>
    </message>
    <message>
        <source>standard input</source>
        <translation>标准输入</translation>
    </message>
    <message>
        <source>The analysis was canceled before the end of the capture.</source>
        <translation>捕获内容尚未分析完，分析就已被取消。</translation>
    </message>
    <message>
        <source>The capture is truncated: its last line is incomplete and was ignored.</source>
        <translation>捕获内容被截断：最后一行不完整，已忽略。</translation>
    </message>
    <message>
        <source>Lines skipped because they are not MONITOR output: %1.</source>
        <translation>已跳过的行数（非 MONITOR 输出）：%1。</translation>
    </message>
    <message>
        <source>a trace can last at most 5 minutes</source>
        <translation>追踪最多可持续 5 分钟</translation>
    </message>
    <message>
        <source>another trace is running</source>
        <translation>已有追踪正在运行</translation>
    </message>
    <message>
        <source>Deadlock</source>
        <translation>死锁</translation>
    </message>
    <message>
        <source>Release of another client&apos;s lock</source>
        <translation>释放了其他客户端的锁</translation>
    </message>
    <message>
        <source>Work outlasts the TTL</source>
        <translation>工作时长超过 TTL</translation>
    </message>
    <message>
        <source>Non-atomic release</source>
        <translation>非原子释放</translation>
    </message>
    <message>
        <source>Non-atomic acquire</source>
        <translation>非原子获取</translation>
    </message>
    <message>
        <source>Busy retry</source>
        <translation>忙等重试</translation>
    </message>
    <message>
        <source>Silent holder</source>
        <translation>静默的持有者</translation>
    </message>
    <message>
        <source>Contention</source>
        <translation>争用</translation>
    </message>
    <message>
        <source>thread %1</source>
        <translation>线程 %1</translation>
    </message>
    <message>
        <source>Unix socket client</source>
        <translation>Unix 套接字客户端</translation>
    </message>
    <message>
        <source>unknown client</source>
        <translation>未知客户端</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Lockscope trace</source>
        <translation>Lockscope 追踪</translation>
    </message>
    <message>
        <source>The report is incomplete. %1</source>
        <translation>报告不完整。%1</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Blocking tree</source>
        <translation>阻塞树</translation>
    </message>
    <message>
        <source>%1: the load is unknown (%2)</source>
        <translation>%1：负载未知（%2）</translation>
    </message>
    <message>
        <source>%1 commands/s</source>
        <translation>%1 条命令/秒</translation>
    </message>
    <message>
        <source>%1/s incoming</source>
        <translation>入站 %1/秒</translation>
    </message>
    <message>
        <source>CPU %1%</source>
        <translation>CPU %1%</translation>
    </message>
    <message>
        <source>free memory unknown</source>
        <translation>可用内存未知</translation>
    </message>
    <message>
        <source>db %1</source>
        <translation>库 %1</translation>
    </message>
    <message>
        <source>held for %1</source>
        <translation>已持有 %1</translation>
    </message>
    <message>
        <source>held for at least %1</source>
        <translation>已持有至少 %1</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>state unknown</source>
        <translation>状态未知</translation>
    </message>
    <message>
        <source>free</source>
        <translation>空闲</translation>
    </message>
    <message>
        <source>held</source>
        <translation>持有此锁</translation>
    </message>
    <message>
        <source>idle for %1 before the trace</source>
        <translation>追踪前已空闲 %1</translation>
    </message>
    <message>
        <source>acquisitions: %1</source>
        <translation>获取次数：%1</translation>
    </message>
    <message>
        <source>renewals: %1</source>
        <translation>续期次数：%1</translation>
    </message>
    <message>
        <source>holder %1</source>
        <translation>持有者 %1</translation>
    </message>
    <message>
        <source>probable holder %1</source>
        <translation>可能的持有者 %1</translation>
    </message>
    <message>
        <source>renewed %1 ago</source>
        <translation>%1前续期</translation>
    </message>
    <message>
        <source>last active %1 ago</source>
        <translation>最后活动于 %1前</translation>
    </message>
    <message>
        <source>connection closed</source>
        <translation>连接已关闭</translation>
    </message>
    <message>
        <source>attempts: %1</source>
        <translation>尝试次数：%1</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>阻塞中</translation>
    </message>
    <message>
        <source>subscribed</source>
        <translation>已订阅</translation>
    </message>
    <message>
        <source>info</source>
        <translation>提示</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>critical</source>
        <translation>严重</translation>
    </message>
    <message>
        <source>observed</source>
        <translation>已观察到</translation>
    </message>
    <message>
        <source>probable</source>
        <translation>可能</translation>
    </message>
    <message>
        <source>Occurrences</source>
        <translation>次数</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Victims</source>
        <translation>受影响者</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>%1  closes the cycle</source>
        <translation>%1  形成环路</translation>
    </message>
    <message>
        <source>holder unknown</source>
        <translation>持有者未知</translation>
    </message>
    <message>
        <source>No locks were observed.</source>
        <translation>未观察到锁。</translation>
    </message>
    <message>
        <source>All clients on a Unix socket share one address, so they can be distinguished only by their tokens.</source>
        <translation>Unix 套接字上的所有客户端共用一个地址，因此只能通过令牌区分。</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>Acquire the lock with one command: SET key token NX PX milliseconds.</source>
        <translation>请用一条命令获取锁：SET key token NX PX milliseconds。</translation>
    </message>
    <message>
        <source>Wait at least 10 ms between attempts, with exponential backoff and jitter.</source>
        <translation>两次尝试之间至少等待 10 ms，并使用指数退避和抖动。</translation>
    </message>
    <message>
        <source>If the waits are too long, shorten the critical section or use finer-grained locks.</source>
        <translation>如果等待过久，请缩短临界区或使用粒度更细的锁。</translation>
    </message>
    <message>
        <source>%1 acquired the lock in the meantime.</source>
        <translation>其间 %1 获取了锁。</translation>
    </message>
    <message>
        <source>%1 acquired %2 without a TTL and set the TTL with a second command. If the client crashes in between, the lock never expires.</source>
        <translation>%1 获取 %2 时未设置 TTL，而是用第二条命令设置。如果客户端在两条命令之间崩溃，锁将永不过期。</translation>
    </message>
    <message>
        <source>the file contains a Redis error, which indicates that the server refused MONITOR</source>
        <translation>文件包含 Redis 错误，说明服务器拒绝了 MONITOR</translation>
    </message>
    <message>
        <source>Clients that were already blocked when the trace started: %1. Redis does not report which keys they are waiting for.</source>
        <translation>追踪开始前就已阻塞的客户端：%1。Redis 不报告它们在等待哪个键。</translation>
    </message>
    <message>
        <source>Check whether the holder is still running before you force-release the lock. A longer trace can detect a holder that renews the lock infrequently.</source>
        <translation>强制释放锁之前，请检查持有者是否仍在运行。延长追踪时间可以发现续期不频繁的持有者。</translation>
    </message>
    <message>
        <source>the capture ends in the middle of its first command</source>
        <translation>捕获内容在第一条命令结束之前被截断</translation>
    </message>
    <message>
        <source>Locks that were not accessed during the trace may be missing from the report.</source>
        <translation>追踪期间未被访问的锁可能不会出现在报告中。</translation>
    </message>
    <message>
        <source>line %1 must contain an IP address followed by a name, such as: 10.0.3.7 billing-1</source>
        <translation>第 %1 行必须包含 IP 地址和名称，例如：10.0.3.7 billing-1</translation>
    </message>
    <message>
        <source>%1 of memory free before reaching maxmemory (policy: %2)</source>
        <translation>距 maxmemory 还有 %1 可用内存（策略：%2）</translation>
    </message>
    <message>
        <source>at most %1 of memory free (maxmemory is not set)</source>
        <translation>可用内存最多 %1（未设置 maxmemory）</translation>
    </message>
    <message>
        <source>The trace runs MONITOR for %1. MONITOR slows the server down and streams every command to this machine. Lockscope keeps only lock keys and client addresses, and discards all values.</source>
        <translation>追踪将运行 MONITOR，持续 %1。MONITOR 会拖慢服务器，并将每条命令发送到本机。Lockscope 只保留锁的键名和客户端地址，丢弃所有值。</translation>
    </message>
    <message>
        <source>If this machine freezes or loses its network connection, the server may keep buffering the MONITOR output.</source>
        <translation>如果本机卡死或网络中断，服务器可能会持续缓冲 MONITOR 输出。</translation>
    </message>
    <message>
        <source>Locks omitted to limit memory use: %1. Priority was given to contended locks and locks with findings.</source>
        <translation>为限制内存占用，已省略 %1 个锁。存在争用或问题的锁已优先保留。</translation>
    </message>
    <message>
        <source>%1 released %2 with separate GET and DEL commands, up to %3 apart. If the lock expires between the two commands, the DEL removes the next holder&apos;s lock.</source>
        <translation>%1 使用单独的 GET 和 DEL 命令释放 %2，两者间隔最长 %3。如果锁在两条命令之间过期，DEL 会删除下一个持有者的锁。</translation>
    </message>
    <message>
        <source>%1 tried to acquire %2 about %3 times per second.</source>
        <translation>%1 每秒尝试获取 %2 约 %3 次。</translation>
    </message>
    <message>
        <source>This finding assumes that each connection is used by a single thread. If several threads share a connection, confirm the finding with thread dumps.</source>
        <translation>此结论假定每个连接只由一个线程使用。如果多个线程共用一个连接，请用线程转储确认。</translation>
    </message>
    <message>
        <source>%1 is already using %2% of a CPU core, and MONITOR would increase the load.</source>
        <translation>%1 已占用一个 CPU 核心的 %2%，MONITOR 会进一步增加负载。</translation>
    </message>
    <message>
        <source>total waiters: %1</source>
        <translation>等待者总数：%1</translation>
    </message>
    <message>
        <source>%1 holds %2 and is waiting for %3.</source>
        <translation>%1 持有 %2，并等待 %3。</translation>
    </message>
    <message>
        <source>Blocking</source>
        <translation>阻塞</translation>
    </message>
    <message>
        <source>Abandoned</source>
        <translation>已遗弃</translation>
    </message>
    <message>
        <source>Confirm that the holder&apos;s work has stopped, and then release the lock.</source>
        <translation>请确认持有者的工作已停止，然后释放该锁。</translation>
    </message>
    <message>
        <source>ambiguous: %1</source>
        <translation>不确定：%1</translation>
    </message>
    <message>
        <source>The report is incomplete: %1.</source>
        <translation>报告不完整：%1。</translation>
    </message>
    <message>
        <source>Note: %1.</source>
        <translation>注意：%1。</translation>
    </message>
    <message>
        <source>The trace found no locks, but it may have missed some.</source>
        <translation>追踪未发现锁，但可能有遗漏。</translation>
    </message>
    <message>
        <source>%1: %2. %3</source>
        <translation>%1：%2。%3</translation>
    </message>
    <message>
        <source>the file is compressed with %1; decompress it, or pipe the decompressed text to &apos;--in -&apos;</source>
        <translation>该文件已用 %1 压缩；请先解压，或将解压后的文本通过管道传给 &apos;--in -&apos;</translation>
    </message>
    <message>
        <source>the file is %1, not MONITOR output; create a capture with: redis-cli MONITOR &gt; FILE</source>
        <translation>该文件是 %1 格式，不是 MONITOR 输出；请用以下命令捕获：redis-cli MONITOR &gt; FILE</translation>
    </message>
    <message>
        <source>the quotation marks in the capture were converted to HTML entities or curly quotes; use the original text</source>
        <translation>捕获内容中的引号已被转换为 HTML 实体或弯引号；请使用原始文本</translation>
    </message>
    <message numerus="yes">
        <source>%n lines were skipped because they are not MONITOR output</source>
        <translation>
            <numerusform>已跳过 %n 行，因为这些行不是 MONITOR 输出</numerusform>
        </translation>
    </message>
    <message>
        <source>the MONITOR output contains script calls, but not the commands that the scripts ran</source>
        <translation>MONITOR 输出包含脚本调用，但不包含脚本执行的命令</translation>
    </message>
    <message>
        <source>the MONITOR output is not continuous, so commands may be missing or repeated</source>
        <translation>MONITOR 输出不连续，命令可能缺失或重复</translation>
    </message>
    <message>
        <source>locks with keys longer than %1 bytes were not traced</source>
        <translation>未追踪键名超过 %1 字节的锁</translation>
    </message>
    <message>
        <source>clients that were already blocked in BLPOP may be waiting for a lock</source>
        <translation>此前已阻塞在 BLPOP 中的客户端可能正在等待某个锁</translation>
    </message>
    <message>
        <source>Set a TTL longer than the worst-case duration of the work, or renew the lock while the work runs. Use a fencing token if overlapping work can corrupt data.</source>
        <translation>请设置比最长工作时间更长的 TTL，或在工作期间为锁续期。如果工作重叠可能损坏数据，请使用防护令牌。</translation>
    </message>
    <message>
        <source>%1 repeatedly expired (TTL: %2) while other clients were waiting. The holders did not release the lock, so they were probably still working when the next client acquired it.</source>
        <translation>在其他客户端等待期间，%1 多次过期（TTL：%2）。持有者没有释放该锁，因此下一个客户端获取锁时，原持有者可能仍在工作。</translation>
    </message>
    <message>
        <source>the scan did not finish, so idle locks may be missing from the report</source>
        <translation>扫描未完成，因此报告中可能遗漏空闲的锁</translation>
    </message>
    <message>
        <source>Check the token and delete the key atomically: use a Lua script, DELEX IFEQ (Redis 8.4) or DELIFEQ (Valkey 9).</source>
        <translation>请以原子方式校验令牌并删除键：使用 Lua 脚本、DELEX IFEQ（Redis 8.4）或 DELIFEQ（Valkey 9）。</translation>
    </message>
    <message>
        <source>the capture uses times of day (as shown by profilers) instead of Unix timestamps; create a capture with: redis-cli MONITOR &gt; FILE</source>
        <translation>捕获内容中的时间为分析器的时分秒格式，而不是 Unix 时间戳；请用以下命令捕获：redis-cli MONITOR &gt; FILE</translation>
    </message>
    <message>
        <source>Several threads may share these addresses, so the cycle does not prove a deadlock. To confirm a deadlock, take thread dumps of the clients.</source>
        <translation>这些地址可能由多个线程共用，因此环路不能证明存在死锁。请获取客户端的线程转储来确认。</translation>
    </message>
    <message>
        <source>This finding assumes that, in each process, the same thread holds one lock and waits for the other. Confirm the finding with thread dumps.</source>
        <translation>此结论假定在每个进程中，都是同一个线程持有一个锁并等待另一个锁。请通过线程转储确认。</translation>
    </message>
    <message>
        <source>a trace requires confirmation before it can start</source>
        <translation>追踪必须经确认后才能开始</translation>
    </message>
    <message>
        <source>Use a unique token for each acquisition, and release the lock only if the acquisition succeeded. To release it, use a script that checks the token before deleting the key.</source>
        <translation>每次获取锁时请使用唯一的令牌，并且只在获取成功后才释放锁。释放时请使用脚本，先校验令牌再删除键。</translation>
    </message>
    <message>
        <source>not reported by INFO</source>
        <translation>INFO 未提供此信息</translation>
    </message>
    <message>
        <source>clients subscribed or queued: %1</source>
        <translation>已订阅或排队的客户端：%1</translation>
    </message>
    <message>
        <source>waiter %1 has waited at least %2 (%3)</source>
        <translation>等待者 %1 已等待至少 %2（%3）</translation>
    </message>
    <message>
        <source>MONITOR did not run. Locks found: %1.</source>
        <translation>MONITOR 未运行。发现的锁：%1。</translation>
    </message>
    <message>
        <source>Clients are waiting for %1, but the holder has not accessed this lock for at least %2. The holder may have crashed, may be suspended, or may be working without renewing the lock.</source>
        <translation>有客户端正在等待 %1，但其持有者已至少 %2未访问该锁。持有者可能已崩溃、被挂起，或正在工作但未续期。</translation>
    </message>
    <message>
        <source>This may be a deadlock: the holder of %1 is also inactive, and each holder may be waiting for the other&apos;s lock. To check, take thread dumps of the waiters. A trace can confirm a deadlock only if the holders renew their locks.</source>
        <translation>可能发生了死锁：%1 的持有者同样不活跃，双方可能都在等待对方的锁。请获取等待者的线程转储进行核实。只有持有者为锁续期时，追踪才能确认死锁。</translation>
    </message>
    <message>
        <source>%1 receives %2 commands per second (%3/s of incoming traffic). MONITOR could saturate the server&apos;s CPU.</source>
        <translation>%1 每秒收到 %2 条命令（入站流量：每秒 %3）。MONITOR 可能使服务器的 CPU 饱和。</translation>
    </message>
    <message>
        <source>Locks not shown: %1. The JSON output lists all locks.</source>
        <translation>另有 %1 个锁未显示。JSON 输出会列出所有锁。</translation>
    </message>
    <message>
        <source>Keys omitted: %1. These keys were created and deleted without any contention, renewal or token check, so they may be one-time tokens rather than locks. To include a key, trace it by name.</source>
        <translation>已省略 %1 个键。这些键从创建到删除，没有发生任何争用、续期或令牌校验，因此可能是一次性令牌而不是锁。如需包含其中某个键，请按键名追踪。</translation>
    </message>
    <message>
        <source>%1 deleted the lock %2, which %3 had acquired. The application may be transferring this lock intentionally, as job queues do.</source>
        <translation>%1 删除了由 %3 获取的锁 %2。应用可能是有意移交此锁，作业队列通常会这样做。</translation>
    </message>
    <message>
        <source>%1 deleted the lock %2 while %3 held it. The token was not checked atomically.</source>
        <translation>%1 删除了 %3 正持有的锁 %2，且未以原子方式校验令牌。</translation>
    </message>
    <message>
        <source>The wait cycle has lasted for at least %1.</source>
        <translation>等待环路已持续至少 %1。</translation>
    </message>
    <message>
        <source>%1 has %2 of free memory, but may need to buffer %3 of output if the trace stalls. The server would then reject writes or evict keys, including locks.</source>
        <translation>%1 有 %2 可用内存，但追踪一旦停滞，服务器可能被迫缓冲 %3 的数据。届时服务器会拒绝写入或淘汰键（包括锁）。</translation>
    </message>
    <message>
        <source>The capture is sorted with the newest command first. Reverse its lines with tac, or sort them with sort -n.</source>
        <translation>该捕获按最新命令在前的顺序排列。请用 tac 反转其行序，或用 sort -n 排序。</translation>
    </message>
    <message>
        <source>of the locks that no client accessed, the trace read only the oldest %1</source>
        <translation>在没有客户端访问的锁中，追踪只读取了最早的 %1 个</translation>
    </message>
    <message>
        <source>Keys omitted because they are marked or declared as not being locks: %1.</source>
        <translation>因被标记或声明为非锁而省略的键：%1。</translation>
    </message>
    <message>
        <source>Lost lock</source>
        <translation>锁丢失</translation>
    </message>
    <message>
        <source>Check whether the work ran twice. Make the holder stop its work when a renewal fails.</source>
        <translation>请检查工作是否执行了两次，并让持有者在续期失败时停止工作。</translation>
    </message>
    <message>
        <source>at least %1</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>%1 (db %2)</source>
        <translation>%1（数据库 %2）</translation>
    </message>
    <message>
        <source>waiter %1 was refused, and may have moved on (%2)</source>
        <translation>等待者 %1 被拒绝，可能已不再等待（%2）</translation>
    </message>
    <message>
        <source>%1, and others (total: %2)</source>
        <translation>%1 等（共 %2 个）</translation>
    </message>
    <message>
        <source>%1, and others</source>
        <translation>%1 等</translation>
    </message>
    <message>
        <source>Clients competed for %1. Failed attempts: %2. Acquisitions: %3. Current waiters: %4.</source>
        <translation>多个客户端争用 %1。失败的尝试：%2。获取次数：%3。当前等待者：%4。</translation>
    </message>
    <message>
        <source>Findings omitted: %1.</source>
        <translation>已省略的发现：%1。</translation>
    </message>
    <message>
        <source>clients that had already subscribed to a channel pattern may be waiting for a lock</source>
        <translation>此前已订阅频道模式的客户端可能正在等待某个锁</translation>
    </message>
    <message>
        <source>the holders and waiters of several locks share one address, as they do behind a proxy or sidecar, so a deadlock between them cannot be detected</source>
        <translation>多个锁的持有者和等待者使用同一地址（例如位于代理或 sidecar 之后），因此无法检测它们之间的死锁</translation>
    </message>
    <message>
        <source>A flush removed %2 while %1 held it. The holder then tried to renew or release the lock.</source>
        <translation>%1 持有 %2 期间，清空数据库的操作删除了该锁。持有者随后尝试续期或释放该锁。</translation>
    </message>
    <message>
        <source>%1 renewed %2 every %3 and then stopped, so the lock expired. The holder&apos;s connection stayed open, so the holder may still be working.</source>
        <translation>%1 每隔 %3 为 %2 续期，随后停止续期，导致锁过期。持有者的连接仍未关闭，因此持有者可能仍在工作。</translation>
    </message>
    <message>
        <source>%1 tried to use %2 up to %3 after the lock had expired.</source>
        <translation>%1 在锁过期后最多 %3 仍尝试使用 %2。</translation>
    </message>
    <message>
        <source>the trace dropped locks without waiters to limit its memory use, so the counts of each lock are lower bounds</source>
        <translation>追踪为限制内存用量丢弃了没有等待者的锁，因此各个锁的计数只是下限</translation>
    </message>
    <message>
        <source>the trace dropped locks with waiters or findings to limit its memory use</source>
        <translation>追踪为限制内存用量丢弃了有等待者或有发现的锁</translation>
    </message>
    <message>
        <source>commands with hundreds of keys were analyzed only in part</source>
        <translation>包含数百个键的命令只得到了部分分析</translation>
    </message>
    <message>
        <source>a key has more locked fields or members than the trace can follow</source>
        <translation>某个键中被锁定的字段或成员超出了追踪能够跟踪的数量</translation>
    </message>
    <message>
        <source>a shared lock has more holders than the trace can list</source>
        <translation>某个共享锁的持有者超出了追踪能够列出的数量</translation>
    </message>
    <message>
        <source>new locks appeared faster than the trace could read them</source>
        <translation>新锁出现的速度超过了追踪读取它们的速度</translation>
    </message>
    <message>
        <source>subscribed or queued waiters could not be counted for every lock</source>
        <translation>无法统计每个锁的已订阅或已排队的等待者</translation>
    </message>
    <message>
        <source>too many locks were contended to check all of them for deadlocks</source>
        <translation>发生争用的锁过多，无法全部检查是否存在死锁</translation>
    </message>
    <message>
        <source>the trace report omits some locks without waiters</source>
        <translation>追踪报告省略了部分没有等待者的锁</translation>
    </message>
    <message>
        <source>the trace report omits some locks with waiters</source>
        <translation>追踪报告省略了部分有等待者的锁</translation>
    </message>
    <message>
        <source>the trace report lists only the first findings of each kind</source>
        <translation>追踪报告只列出每类发现中靠前的部分</translation>
    </message>
    <message>
        <source>the trace report omits some deadlocks or locking bugs</source>
        <translation>追踪报告省略了部分死锁或加锁缺陷</translation>
    </message>
    <message>
        <source>Failed release</source>
        <translation>释放失败</translation>
    </message>
    <message>
        <source>Several holders</source>
        <translation>多个持有者</translation>
    </message>
    <message>
        <source>Missed wake-up</source>
        <translation>错过唤醒</translation>
    </message>
    <message>
        <source>%1 acquired %2 and then tried to release it with another token or key. The release removed nothing, so the lock stayed held.</source>
        <translation>%1 获取了 %2，随后试图用其他令牌或键释放它。该释放没有删除任何内容，因此锁仍被持有。</translation>
    </message>
    <message>
        <source>%1 and %3 both keep renewing %2 without a token check. They run on different hosts, so each probably works as the only holder.</source>
        <translation>%1 和 %3 都在不检查令牌的情况下不断为 %2 续期。它们运行在不同的主机上，因此很可能都把自己当作唯一的持有者。</translation>
    </message>
    <message>
        <source>A write without NX replaced the token of %2 while %1 held the lock. The holder then tried to renew or release it. Use separate keys for a lock and its data.</source>
        <translation>%1 持有锁期间，一次不带 NX 的写入替换了 %2 的令牌。随后持有者尝试续期或释放该锁。请为锁及其数据使用不同的键。</translation>
    </message>
    <message>
        <source>%1 kept waiting for a notification, although %2 had been free for %3.</source>
        <translation>%2 已空闲 %3，但 %1 仍在等待通知。</translation>
    </message>
    <message>
        <source>Traced for %1. Commands: %2. Locks: %3.</source>
        <translation>已追踪 %1。命令：%2。锁：%3。</translation>
    </message>
    <message>
        <source>%1 Problems: %2.</source>
        <translation>%1问题：%2。</translation>
    </message>
    <message>
        <source>%1 tried to renew %2, but had already lost the lock. The client may still be working as if it held the lock. Unless the key was deleted or evicted, its TTL elapsed before the renewal.</source>
        <translation>%1 尝试为 %2 续期，但此前已失去该锁。该客户端可能仍以为自己持有锁并继续工作。如果该键没有被删除或淘汰，则其 TTL 在续期之前已到期。</translation>
    </message>
    <message>
        <source>Another thread acquired the lock on the same connection in the meantime.</source>
        <translation>在此期间，另一个线程通过同一连接获取了该锁。</translation>
    </message>
    <message>
        <source>%1 found %2 free and then wrote it without NX. %3 acquired the lock between the two commands, so both clients held it.</source>
        <translation>%1 发现 %2 空闲，随后未使用 NX 就写入了该键。%3 在这两条命令之间获取了锁，因此两个客户端同时持有该锁。</translation>
    </message>
    <message>
        <source>Another holder&apos;s release deleted the shared lock %2 while %1 held it too. That client then tried to renew or release the lock.</source>
        <translation>%1 也持有共享锁 %2 时，另一个持有者的释放操作删除了整个锁。该客户端随后尝试续期或释放该锁。</translation>
    </message>
    <message>
        <source>%1 repeatedly expired (TTL: %2) while other clients were waiting. No holder returned to it, and released holds lasted at most %3. Before you raise the TTL, look for a code path that omits the release.</source>
        <translation>%1 在其他客户端等待时多次过期（TTL：%2）。没有持有者再使用该锁，而正常释放的持有最长只有 %3。在增大 TTL 之前，请先查找遗漏了释放操作的代码路径。</translation>
    </message>
    <message>
        <source>Release the lock on every code path, with the key and token that acquired it. Check for a serializer or key prefix that only one of the commands uses, and for a release from another thread.</source>
        <translation>请在每条代码路径上，使用获取锁时的键和令牌释放锁。检查是否只有其中一条命令使用了序列化器或键前缀，以及是否从其他线程释放了锁。</translation>
    </message>
    <message>
        <source>If thread dumps confirm the deadlock, restart one of these clients or force-release one of the locks. To prevent deadlocks, always acquire locks in the same order, and set a timeout on each wait.</source>
        <translation>如果线程转储证实了死锁，请重启其中一个客户端或强制释放其中一个锁。为避免死锁，请始终按相同顺序获取锁，并为每次等待设置超时。</translation>
    </message>
    <message>
        <source>Check whether the work runs twice. If it does, restart all but one of these clients. Renew the lock with a script that checks the token, and stop the work when that check fails.</source>
        <translation>请检查任务是否在重复执行。如果是，请保留其中一个客户端并重启其余客户端。请使用校验令牌的脚本为锁续期，并在校验失败时停止任务。</translation>
    </message>
    <message>
        <source>Check that notifications reach the waiting clients, especially through a proxy. Make them retry after a timeout no longer than the TTL, because an expiry sends no notification and a notification can be lost. If they still wait, restart them.</source>
        <translation>请检查通知能否到达等待的客户端，尤其是经过代理时。请让它们在不超过 TTL 的超时后重试，因为过期不会发送通知，通知也可能丢失。如果它们仍在等待，请重启它们。</translation>
    </message>
    <message>
        <source>The holder may be doing long work. Check its log or a thread dump, and restart it only if the work is hung or over. A release could let a second worker run concurrently.</source>
        <translation>持有者可能正在执行耗时任务。请查看其日志或线程转储，仅在任务已挂起或已结束时才重启它。释放可能导致第二个工作进程并发运行。</translation>
    </message>
    <message>
        <source>Give the lock a key of its own, for example with the prefix lock:. A release would delete the data.</source>
        <translation>请为锁使用单独的键，例如加上前缀 lock:。释放会删除数据。</translation>
    </message>
    <message>
        <source>If that write stores data, give the lock a key of its own. If it is meant to acquire the lock, add NX. Then check whether the work ran twice.</source>
        <translation>如果该写入用于存储数据，请为锁使用单独的键。如果它用于获取锁，请加上 NX。然后检查任务是否执行了两次。</translation>
    </message>
    <message>
        <source>MONITOR runs for up to %1; the load is unknown.</source>
        <translation>MONITOR 最多运行 %1；负载未知。</translation>
    </message>
    <message>
        <source>MONITOR runs for up to %1, at %2 commands/s.</source>
        <translation>MONITOR 最多运行 %1，当前每秒 %2 条命令。</translation>
    </message>
    <message>
        <source>clients that wait on Redisson&apos;s channels may be missing, because the server refused to list the channels (+pubsub|channels +pubsub|shardchannels)</source>
        <translation>服务器拒绝列出频道（+pubsub|channels +pubsub|shardchannels），因此可能遗漏在 Redisson 频道上等待的客户端</translation>
    </message>
    <message>
        <source>Another client acquired the lock in the meantime.</source>
        <translation>在此期间，另一个客户端获取了该锁。</translation>
    </message>
    <message>
        <source>Its TTL was set before the trace.</source>
        <translation>其 TTL 是在跟踪开始前设置的。</translation>
    </message>
    <message>
        <source>The acquisition had set a TTL of %1.</source>
        <translation>获取锁时设置的 TTL 为 %1。</translation>
    </message>
    <message>
        <source>The last renewal had set a TTL of %1, whereas the acquisition had set %2.</source>
        <translation>最后一次续期设置的 TTL 为 %1，而获取锁时设置的是 %2。</translation>
    </message>
    <message>
        <source>The last renewal had set a TTL of %1.</source>
        <translation>最后一次续期设置的 TTL 为 %1。</translation>
    </message>
    <message>
        <source>The work took at least %1.</source>
        <translation>工作至少耗时 %1。</translation>
    </message>
</context>
<context>
    <name>lockscope::TraceConsent</name>
    <message>
        <source>Duration:</source>
        <translation>时长：</translation>
    </message>
    <message>
        <source>Start trace</source>
        <translation>开始追踪</translation>
    </message>
    <message>
        <source>Cancel trace</source>
        <translation>取消追踪</translation>
    </message>
    <message>
        <source> s</source>
        <translation> 秒</translation>
    </message>
    <message>
        <source>Duration of the trace</source>
        <translation>追踪时长</translation>
    </message>
    <message>
        <source>Progress of the trace</source>
        <translation>追踪进度</translation>
    </message>
    <message>
        <source>Measuring the server&apos;s traffic and free memory…</source>
        <translation>正在测量服务器的流量和可用内存…</translation>
    </message>
    <message>
        <source>Trace despite the risk</source>
        <translation>忽略风险并追踪</translation>
    </message>
    <message>
        <source>Run MONITOR without the load check</source>
        <translation>跳过负载检查并运行 MONITOR</translation>
    </message>
    <message>
        <source>Tracing: %1 of %2 s</source>
        <translation>正在追踪：%1 / %2 秒</translation>
    </message>
    <message>
        <source>Running a trace now is risky.</source>
        <translation>现在运行追踪存在风险。</translation>
    </message>
    <message>
        <source>Checking the load…</source>
        <translation>正在检查负载…</translation>
    </message>
</context>
<context>
    <name>lockscope::TraceFindingCard</name>
    <message>
        <source>Evidence</source>
        <translation>证据</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Culprit</source>
        <translation>责任方</translation>
    </message>
    <message>
        <source>Victim</source>
        <translation>受影响者</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>修复</translation>
    </message>
    <message>
        <source>%1 Occurrences: %2.</source>
        <translation>%1 次数：%2。</translation>
    </message>
</context>
<context>
    <name>lockscope::TracePanel</name>
    <message>
        <source>H&amp;ost names…</source>
        <translation>主机名(&amp;O)…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Locks to trace</source>
        <translation>要追踪的锁</translation>
    </message>
    <message>
        <source>Show host or pod names from a file in /etc/hosts format</source>
        <translation>从 /etc/hosts 格式的文件中读取并显示主机名或 Pod 名称</translation>
    </message>
    <message>
        <source>As &amp;HTML…</source>
        <translation>保存为 HTML(&amp;H)…</translation>
    </message>
    <message>
        <source>As &amp;JSON…</source>
        <translation>保存为 JSON(&amp;J)…</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Keys that are used as locks</source>
        <translation>被用作锁的键</translation>
    </message>
    <message>
        <source>&amp;Mark as lock</source>
        <translation>标记为锁(&amp;M)</translation>
    </message>
    <message>
        <source>Clients use these keys as locks, but scans do not recognize them:</source>
        <translation>客户端将这些键用作锁，但扫描无法识别它们：</translation>
    </message>
    <message>
        <source>All locks</source>
        <translation>所有锁</translation>
    </message>
    <message>
        <source>%1 and its wait chain</source>
        <translation>%1 及其等待链</translation>
    </message>
    <message>
        <source>A trace shows the holder and waiters of each lock, and detects locking bugs such as deadlocks.</source>
        <translation>追踪会显示每个锁的持有者和等待者，并检测死锁等加锁缺陷。</translation>
    </message>
    <message>
        <source>Results for %1 and its wait chain, traced at %2.</source>
        <translation>%1 及其等待链的结果，追踪时间：%2。</translation>
    </message>
    <message>
        <source>Results for all locks, traced at %1.</source>
        <translation>所有锁的结果，追踪时间：%1。</translation>
    </message>
    <message numerus="yes">
        <source>The Locks page lists %n more problems that this trace does not show.</source>
        <translation>
            <numerusform>“锁”页面还列出了本次追踪未显示的 %n 个问题。</numerusform>
        </translation>
    </message>
    <message>
        <source>Findings not shown: %1. Save the report to see all findings.</source>
        <translation>另有 %1 项发现未显示。保存报告即可查看全部内容。</translation>
    </message>
    <message>
        <source>The lock table will now list %1 whenever the key exists.</source>
        <translation>今后只要键 %1 存在，锁列表就会将其列出。</translation>
    </message>
    <message>
        <source>Save the trace</source>
        <translation>保存追踪</translation>
    </message>
    <message>
        <source>HTML (*.html)</source>
        <translation>HTML (*.html)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>There is no report to save. Run a trace first.</source>
        <translation>没有可保存的报告。请先运行追踪。</translation>
    </message>
    <message>
        <source>Saved the report as %1.</source>
        <translation>报告已保存为 %1。</translation>
    </message>
    <message>
        <source>Open a hosts file</source>
        <translation>打开 hosts 文件</translation>
    </message>
    <message>
        <source>Could not load host names from %1.</source>
        <translation>无法从 %1 加载主机名。</translation>
    </message>
    <message>
        <source>Loaded host names from %1.</source>
        <translation>已从 %1 加载主机名。</translation>
    </message>
</context>
<context>
    <name>lockscope::TraceRun</name>
    <message>
        <source>The server did not reply to MONITOR.</source>
        <translation>服务器未响应 MONITOR。</translation>
    </message>
    <message>
        <source>%1 was not traced: %2</source>
        <translation>未追踪 %1：%2</translation>
    </message>
    <message>
        <source>The trace reached its size limit of %1.</source>
        <translation>追踪达到了 %1 的大小上限。</translation>
    </message>
    <message>
        <source>The Redis user lacks the ACL permission +monitor. An administrator can grant it with: ACL SETUSER %1 +monitor +info +client|list</source>
        <translation>该 Redis 用户缺少 ACL 权限 +monitor。管理员可用以下命令授权：ACL SETUSER %1 +monitor +info +client|list</translation>
    </message>
    <message>
        <source>The trace was canceled.</source>
        <translation>追踪已取消。</translation>
    </message>
    <message>
        <source>The server rejected MONITOR (%1). Managed services and proxies may disable this command.</source>
        <translation>服务器拒绝了 MONITOR（%1）。托管服务和代理可能会禁用此命令。</translation>
    </message>
    <message>
        <source>MONITOR was not started because Lockscope could not check the server&apos;s load with INFO. A trace requires the ACL permissions +monitor, +info and +client|list. To skip the load check, force the trace.</source>
        <translation>未启动 MONITOR，因为无法通过 INFO 检查服务器负载。追踪需要 ACL 权限 +monitor、+info 和 +client|list。要跳过负载检查，请强制追踪。</translation>
    </message>
    <message>
        <source>This report is incomplete because the following ACL permissions are missing: %1</source>
        <translation>由于缺少以下 ACL 权限，此报告不完整：%1</translation>
    </message>
    <message>
        <source>Without MONITOR, the report is based only on idle times and CLIENT LIST, so it cannot show locking bugs or clients that poll for a lock.</source>
        <translation>未运行 MONITOR 时，报告仅基于空闲时间和 CLIENT LIST，无法显示加锁缺陷或采用轮询方式的等待者。</translation>
    </message>
    <message>
        <source>The trace was stopped because the Lockscope process was being suspended. Otherwise, the server would have kept buffering MONITOR output.</source>
        <translation>Lockscope 即将挂起，追踪已停止，以免服务器持续缓冲 MONITOR 输出。</translation>
    </message>
</context>
<context>
    <name>lockscope::TrendStrip</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Blocked clients</source>
        <translation>被阻塞的客户端</translation>
    </message>
    <message>
        <source>Acquisitions</source>
        <translation>获取次数</translation>
    </message>
    <message>
        <source>Trends</source>
        <translation>趋势</translation>
    </message>
    <message>
        <source>so far</source>
        <translation>（暂计）</translation>
    </message>
    <message>
        <source>none since %1</source>
        <translation>自 %1 起没有获取</translation>
    </message>
</context>
<context>
    <name>lockscope::TypedMoment</name>
    <message>
        <source>expected a time such as 03:12, &apos;yesterday 03:12&apos;, 2h, 7d, 2026-03-01 or 2026-03-01T12:00:00Z</source>
        <translation>应为时间，例如 03:12、&apos;yesterday 03:12&apos;、2h、7d、2026-03-01 或 2026-03-01T12:00:00Z</translation>
    </message>
    <message>
        <source>unknown time zone %1</source>
        <translation>未知的时区 %1</translation>
    </message>
    <message>
        <source>the date is ambiguous. Use %1 or %2</source>
        <translation>日期有歧义。请写成 %1 或 %2</translation>
    </message>
    <message>
        <source>the time zone %1 is ambiguous or unknown. Use a UTC offset instead, such as +0800</source>
        <translation>时区 %1 有歧义或未知。请改用 UTC 偏移量，例如 +0800</translation>
    </message>
    <message>
        <source>this local time does not exist because of a daylight saving time change</source>
        <translation>由于夏令时切换，此本地时间不存在</translation>
    </message>
    <message>
        <source>this local time is ambiguous because of a daylight saving time change. Use %1 or %2</source>
        <translation>由于夏令时切换，此本地时间有歧义。请使用 %1 或 %2</translation>
    </message>
</context>
<context>
    <name>lockscope::UndoOffer</name>
    <message>
        <source>&amp;Restore…</source>
        <translation>恢复(&amp;R)…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln locks</source>
        <translation>
            <numerusform>%Ln 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>Force-released: %1.</source>
        <translation>已强制释放：%1。</translation>
    </message>
    <message>
        <source>TTL changed: %1.</source>
        <translation>TTL 已更改：%1。</translation>
    </message>
    <message>
        <source>You can restore the previous TTL as long as the lock has not been renewed or released.</source>
        <translation>在锁被续期或释放之前，可以恢复先前的 TTL。</translation>
    </message>
    <message>
        <source>You can restore a lock as long as it has not been acquired again and its TTL has not elapsed.</source>
        <translation>只要锁未被再次获取且 TTL 尚未到期，就可以恢复该锁。</translation>
    </message>
</context>
<context>
    <name>lockscope::UnknownAge</name>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match.</source>
        <translation>
            <numerusform>另有 %n 个锁的持有时长未知，也可能匹配。</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more locks have an unknown age and may also match</source>
        <translation>
            <numerusform>另有 %n 个锁的持有时长未知，也可能匹配</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>lockscope::ValueViewer</name>
    <message>
        <source>Value of %1</source>
        <translation>%1 的值</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Type and size</source>
        <translation>类型与大小</translation>
    </message>
    <message>
        <source>Value as text</source>
        <translation>文本形式的值</translation>
    </message>
    <message>
        <source>&amp;Text</source>
        <translation>文本(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Hexadecimal</source>
        <translation>十六进制(&amp;H)</translation>
    </message>
    <message>
        <source>Elements</source>
        <translation>元素</translation>
    </message>
    <message>
        <source>&amp;Fetch the first part</source>
        <translation>获取第一部分(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>上一页(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;More</source>
        <translation>下一页(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>复制(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Read again</source>
        <translation>重新读取(&amp;R)</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>Values of this type cannot be shown here.</source>
        <translation>此类型的值无法在此显示。</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>序号</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>Element</source>
        <translation>元素</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>分值</translation>
    </message>
    <message numerus="yes">
        <source>%1, %2 bytes</source>
        <translation>
            <numerusform>%1，%2 字节</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, elements: %2</source>
        <translation>%1，元素：%2</translation>
    </message>
    <message>
        <source>no TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>TTL %1</source>
        <translation>TTL %1</translation>
    </message>
    <message>
        <source>Bytes %1 to %2 of %3</source>
        <translation>第 %1 至 %2 字节，共 %3</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 elements</source>
        <translation>
            <numerusform>%1 / %2 个元素</numerusform>
        </translation>
    </message>
    <message>
        <source>Value in hexadecimal</source>
        <translation>十六进制值</translation>
    </message>
    <message>
        <source>Displayed range</source>
        <translation>显示范围</translation>
    </message>
    <message>
        <source>Previous part</source>
        <translation>前一部分</translation>
    </message>
    <message>
        <source>Next part</source>
        <translation>后一部分</translation>
    </message>
    <message>
        <source>Checking the size…</source>
        <translation>正在检查大小…</translation>
    </message>
    <message>
        <source>The key does not exist.</source>
        <translation>该键不存在。</translation>
    </message>
    <message>
        <source>The value is large (%1) and was not fetched.</source>
        <translation>该值较大（%1），因此未获取。</translation>
    </message>
    <message>
        <source>Elements longer than %1 are truncated.</source>
        <translation>长度超过 %1 的元素已被截断。</translation>
    </message>
    <message>
        <source>Copy the visible content or the selected elements</source>
        <translation>复制显示的部分或所选元素</translation>
    </message>
    <message>
        <source>The server did not report the value&apos;s size, so the value was not fetched.</source>
        <translation>服务器未报告该值的大小，因此未获取该值。</translation>
    </message>
    <message>
        <source>memory usage %1</source>
        <translation>内存占用 %1</translation>
    </message>
</context>
<context>
    <name>lockscope::VersionedJson</name>
    <message>
        <source>the file was written by a newer version of Lockscope</source>
        <translation>该文件由较新版本的 Lockscope 写入</translation>
    </message>
    <message>
        <source>the file has no valid &quot;version&quot; field</source>
        <translation>该文件没有有效的“version”字段</translation>
    </message>
</context>
<context>
    <name>lockscope::ViewsMenu</name>
    <message>
        <source>Saved &amp;views</source>
        <translation>已保存的视图(&amp;V)</translation>
    </message>
    <message>
        <source>No filter</source>
        <translation>无筛选</translation>
    </message>
    <message>
        <source>&amp;Manage views…</source>
        <translation>管理视图(&amp;M)…</translation>
    </message>
    <message>
        <source>Rename and delete saved views</source>
        <translation>重命名和删除已保存的视图</translation>
    </message>
    <message>
        <source>Save view</source>
        <translation>保存视图</translation>
    </message>
    <message>
        <source>There are too many saved views; delete one first.</source>
        <translation>已保存的视图过多，请先删除一个。</translation>
    </message>
    <message>
        <source>Saved views</source>
        <translation>已保存的视图</translation>
    </message>
    <message>
        <source>&amp;Rename</source>
        <translation>重命名(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>Rename the selected view (F2)</source>
        <translation>重命名所选视图（F2）</translation>
    </message>
    <message>
        <source>Delete the selected view</source>
        <translation>删除所选视图</translation>
    </message>
    <message>
        <source>&amp;Name of this view (filter, sort order and columns):</source>
        <translation>视图名称（筛选条件、排序和列）(&amp;N)：</translation>
    </message>
    <message>
        <source>This name is reserved for a built-in view.</source>
        <translation>此名称已保留给内置视图。</translation>
    </message>
    <message>
        <source>A view with this name exists and will be replaced.</source>
        <translation>已存在同名视图，该视图将被替换。</translation>
    </message>
</context>
<context>
    <name>lockscope::ViolationDetails</name>
    <message>
        <source>Client</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Token</source>
        <translation>令牌</translation>
    </message>
    <message>
        <source>Entered</source>
        <translation>进入</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>离开</translation>
    </message>
    <message>
        <source>%1, section %2</source>
        <translation>%1，第 %2 个临界区</translation>
    </message>
    <message>
        <source>nobody</source>
        <translation>无</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>Cause: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>Selected violation</source>
        <translation>所选违规</translation>
    </message>
    <message>
        <source>Requested</source>
        <translation>请求时间</translation>
    </message>
    <message>
        <source>Lease expired</source>
        <translation>租约过期</translation>
    </message>
    <message>
        <source>The violation lasted %1.</source>
        <translation>违规持续了 %1。</translation>
    </message>
    <message>
        <source>Select a violation to show it on the client timeline.</source>
        <translation>选择一项违规，即可在客户端时间线上查看。</translation>
    </message>
    <message>
        <source>The lock was deleted by client %1.</source>
        <translation>该锁是被客户端 %1 删除的。</translation>
    </message>
</context>
<context>
    <name>lockscope::ViolationModel</name>
    <message>
        <source>Violation</source>
        <translation>违规</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>客户端</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
</context>
<context>
    <name>lockscope::Waiters</name>
    <message>
        <source>this type of lock has no waiter queue</source>
        <translation>此类型的锁没有等待队列</translation>
    </message>
    <message>
        <source>Waiters block on the list of free tokens, and Redis does not report which list a client is blocked on.</source>
        <translation>等待者阻塞在空闲令牌列表上，而 Redis 不报告客户端阻塞在哪个列表上。</translation>
    </message>
    <message>
        <source>There are no waiters: duplicate tasks are rejected while the key exists.</source>
        <translation>没有等待者：键存在期间，重复的任务会被拒绝。</translation>
    </message>
    <message>
        <source>Waiting requests poll the `lock` field and increment the `wait` field.</source>
        <translation>等待中的请求会轮询 `lock` 字段并递增 `wait` 字段。</translation>
    </message>
    <message>
        <source>Waiting requests poll the key every 6 seconds.</source>
        <translation>等待中的请求每 6 秒轮询一次该键。</translation>
    </message>
    <message>
        <source>Waiters poll the key or ask the holder to rerun its task.</source>
        <translation>等待者轮询该键，或请求持有者重新运行任务。</translation>
    </message>
    <message>
        <source>There are no waiters: a job is skipped if its lock is already held.</source>
        <translation>没有等待者：如果锁已被持有，作业会被跳过。</translation>
    </message>
    <message>
        <source>There are no waiters: a task is skipped if its lock is already held.</source>
        <translation>没有等待者：如果锁已被持有，任务会被跳过。</translation>
    </message>
    <message>
        <source>There are no waiters: a worker skips training if the lock is already held.</source>
        <translation>没有等待者：如果锁已被持有，工作进程会跳过训练。</translation>
    </message>
    <message>
        <source>There are no waiters: the scheduler offers the user a different task.</source>
        <translation>没有等待者：调度器会为用户分配其他任务。</translation>
    </message>
    <message>
        <source>Jobs wait in their queue rather than on this lock.</source>
        <translation>作业在队列中等待，而不是等待这个锁。</translation>
    </message>
    <message>
        <source>There are no waiters: Atlantis prevents other pull requests from running a plan for this project.</source>
        <translation>没有等待者：Atlantis 会拒绝其他拉取请求对该项目执行 plan。</translation>
    </message>
    <message>
        <source>There are no waiters: a workflow run is requeued if its lock is already held.</source>
        <translation>没有等待者：如果锁已被持有，该次工作流运行会重新入队。</translation>
    </message>
    <message>
        <source>Waiters are blocked on the signal list, but Redis does not report which key a blocked client is waiting on.</source>
        <translation>等待者阻塞在信号列表上，但 Redis 不报告被阻塞的客户端正在等待哪个键。</translation>
    </message>
    <message>
        <source>Waiters are notified through client-side caching, and Redis does not report which key each waiter tracks.</source>
        <translation>等待者通过客户端缓存接收通知，而 Redis 不报告各等待者跟踪的是哪个键。</translation>
    </message>
    <message>
        <source>Version 9 of the gem does not store waiters. In version 8, jobs block in BLMOVE, but CLIENT LIST does not show which key they are waiting for.</source>
        <translation>该 gem 的第 9 版不记录等待者。在第 8 版中，作业阻塞在 BLMOVE 上，但 CLIENT LIST 不显示它们等待的键。</translation>
    </message>
    <message>
        <source>Waiters cannot be counted per lock, because they either poll or subscribe to a channel shared by all locks in the registry.</source>
        <translation>等待者采用轮询，或订阅注册表中所有锁共用的频道，因此无法按锁统计。</translation>
    </message>
    <message>
        <source>No waiter queue or channel is declared for this lock library.</source>
        <translation>此锁组件未声明等待队列或频道。</translation>
    </message>
    <message>
        <source>Waiters poll the lock. Only one waiting writer is recorded, in the key NAME.writer.</source>
        <translation>等待者轮询该锁。键 NAME.writer 中只记录一个等待中的写者。</translation>
    </message>
    <message>
        <source>There are no waiters: a duplicate query returns the job that is already running.</source>
        <translation>没有等待者：相同查询的请求会返回已在运行的作业。</translation>
    </message>
</context>
<context>
    <name>lockscope::WallBoard</name>
    <message>
        <source>Locks held</source>
        <translation>持有的锁</translation>
    </message>
    <message>
        <source>Wall board</source>
        <translation>看板</translation>
    </message>
    <message>
        <source>so far</source>
        <translation>到目前为止</translation>
    </message>
    <message>
        <source>No connection</source>
        <translation>无连接</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>No reply</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>the data is %1 old</source>
        <translation>数据已有 %1未更新</translation>
    </message>
    <message>
        <source>Rescanning</source>
        <translation>正在重新扫描</translation>
    </message>
    <message>
        <source>Scanning</source>
        <translation>正在扫描</translation>
    </message>
    <message>
        <source>the first scan is not complete</source>
        <translation>首次扫描尚未完成</translation>
    </message>
    <message>
        <source>some keys cannot be read</source>
        <translation>部分键无法读取</translation>
    </message>
    <message>
        <source>large groups of similar keys were sampled</source>
        <translation>已对包含大量相似键的分组进行抽样</translation>
    </message>
    <message>
        <source>changes made since %1 may be missing</source>
        <translation>%1 以来的变化可能有遗漏</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Blocked clients</source>
        <translation>被阻塞的客户端</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>quiet since %1</source>
        <translation>自 %1 起无活动</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>实时</translation>
    </message>
</context>
<context>
    <name>lockscope::Watch</name>
    <message numerus="yes">
        <source>%n locks</source>
        <translation>
            <numerusform>%n 个锁</numerusform>
        </translation>
    </message>
    <message>
        <source>masters in the same cluster do not form a Redlock quorum</source>
        <translation>同一集群的主节点不构成 Redlock</translation>
    </message>
</context>
<context>
    <name>lockscope::WithheldProblems</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>and %L1 more</source>
        <translation>另有 %L1 个</translation>
    </message>
    <message>
        <source>New problems: %L1. Move the pointer off the list to select them.</source>
        <translation>新问题：%L1 个。将指针移出列表后即可选择。</translation>
    </message>
</context>
</TS>
