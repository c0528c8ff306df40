# The reconciler of CSIS Studio. Its commented source is core/aws/reconciler.
import os
import sys
import time
import glob
import json
import re
import tempfile
from contextlib import suppress
import fcntl
import hashlib
import subprocess
import urllib.request
import grp
import pwd
import signal
import shutil
import functools
from contextlib import contextmanager
STATE='/var/lib/csis/'
PROGRAM='/usr/local/sbin/csis-reconcile'
RETRY=75
class Problem(Exception):
	pass
class Waiting(Problem):
	pass
def prepare_process():
	os.umask(18)
	os.chdir('/')
	os.environ['NEEDRESTART_SUSPEND']='1'
	os.environ['PATH']=os.environ.get('PATH','/usr/bin')+':/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin'
def run(*command,ok=(0,),error=Problem,timed_out=''):
	environment=dict(os.environ,LC_ALL='C',DEBIAN_FRONTEND='noninteractive')
	process=subprocess.Popen(list(map(str,command)),stdin=subprocess.DEVNULL,stdout=subprocess.PIPE,stderr=subprocess.PIPE,env=environment)
	output,errors=map(os.fsdecode,process.communicate())
	if process.returncode not in ok:
		message=f'{command[0]} exited with code {process.returncode}: '+' '.join((errors or output).split())[-300:]
		raise error(timed_out if timed_out and process.returncode==124 else message)
	return output
def try_run(*command):
	with suppress(Problem,OSError):
		run(*command)
def read(path):
	with suppress(FileNotFoundError),open(path,'rb')as file:
		return os.fsdecode(file.read())
	return ''
def write(path,text,mode=420):
	if os.path.exists(path)and read(path)==text:
		return
	directory=os.path.dirname(path)
	os.makedirs(directory,exist_ok=True)
	with open(path+'.csis~','wb')as file:
		os.chmod(file.name,mode)
		file.write(os.fsencode(text))
		file.flush()
		os.fsync(file)
	os.rename(file.name,path)
	descriptor=os.open(directory,os.O_RDONLY)
	os.fsync(descriptor)
	os.close(descriptor)
def write_keys(path,text,mode=420):
	try:
		write(path,text,mode)
	except OSError:
		if not os.path.exists(path):
			raise
		with open(path,'r+b')as file:
			file.write(os.fsencode(text))
			file.truncate()
def is_full(path,mebibytes=8):
	facts=os.statvfs(path)
	return facts.f_bavail*facts.f_frsize<mebibytes<<20
def wait_limit(seconds):
	return time.monotonic()+int(os.environ.get('CSIS_MOUNT_WAIT',seconds))
def remove(*paths):
	for path in paths:
		with suppress(FileNotFoundError):
			os.remove(path)
def lock(name,flags=0):
	os.makedirs('/run/csis',448,exist_ok=True)
	file=open('/run/csis/'+name,'w')
	fcntl.flock(file,fcntl.LOCK_EX|flags)
	return file
def digest(text):
	return hashlib.sha256(os.fsencode(text)).hexdigest()
def resolve(path):
	try:
		descriptor=os.open(path,os.O_PATH)
	except OSError:
		parent,name=os.path.split(os.path.abspath(path))
		return os.path.join(resolve(parent),name)
	path=os.readlink(f'/proc/self/fd/{descriptor}')
	os.close(descriptor)
	return path
def is_within(path,directory):
	return(path+'/').startswith(directory+'/')
class User:
	def __init__(self,name,uid,group,sudo,shell):
		self.name,self.group,self.shell=(name,group,shell)
		self.uid=None if uid=='-' else int(uid)
		self.sudo=sudo=='sudo'
		self.keys=[]
		self.former=[]
class Mount:
	def __init__(self,kind,source,via,mode,flag,name):
		self.kind,self.source,self.via,self.mode,self.flag,self.name=(kind,source,via,mode,flag,name)
		self.path=resolve(name)
class Declaration:
	def __init__(self,text):
		self.lines=text.split('\n')
		self.users={words[0]:User(*words)for words in self.entries('user',5)}
		for name,key in self.entries('key',2):
			self.users[name].keys.append(key)
		for name,former in self.entries('former',2):
			self.users[name].former.append(former)
		self.mounts=sorted((Mount(*words)for words in self.entries('mount',6)),key=lambda mount:mount.path)
	def entries(self,kind,count=1):
		return[line.split(' ',count)[1:]for line in self.lines if line.startswith(kind+' ')]
	def mounts_above(self,path):
		return[mount for mount in self.mounts if is_within(path,mount.path)]
def has_package(name):
	if not shutil.which('apt-get'):
		return not run('rpm','-q','--whatprovides',name,ok=(0,1)).startswith('no package')
	lines=run('dpkg-query','-Wf','${db:Status-Status} ${Package} ${Provides}\n').replace(',',' ').split('\n')
	return any((line.startswith('installed ')and name in line.split()[1:]for line in lines))
@functools.lru_cache(None)
def refresh_lists():
	try:
		if shutil.which('apt-get'):
			try_run('dpkg','--force-confold','--configure','-a')
			run('apt-get','-qq','-o','APT::Update::Error-Mode=any','update')
		else:
			run('yum','-q','clean','expire-cache')
			run('yum','-qy','--setopt=*.skip_if_unavailable=0','makecache')
	except(Problem,OSError)as error:
		return f'cannot download the lists of packages: {error}'
	return ''
def check_available(name):
	if shutil.which('apt-get'):
		if not run('apt-get','indextargets'):
			raise Waiting('cannot download the lists of packages')
		entry=('\n'+run('apt-cache','showpkg',name)).partition(f'\nPackage: {name}\n')[2]
		providers=set(re.findall('\\n(\\S+)',entry.partition('Reverse Provides:')[2]))
		is_known=bool(re.match('Versions: *\\n\\S',entry))or len(providers)==1
		if providers and(not is_known):
			raise Problem('several packages provide it; choose from '+', '.join(sorted(providers)))
	else:
		is_known=bool(run('yum','-q','repoquery','--whatprovides',name,error=Waiting))
	if not is_known:
		raise Problem('the distribution has no such package')
	return name
AGENT='amazon-ssm-agent'
def has_command(name):
	return bool(shutil.which(name))or os.path.exists('/snap/'+name)
def is_installed(name,source):
	return has_package(name)if source=='-' else has_command(name)
def start_agent():
	try_run('systemctl','enable','--now','--no-block',AGENT)
def install_from(source):
	with tempfile.TemporaryDirectory(dir='/root')as directory:
		if '://' in source:
			machine=os.uname().machine
			url=source.format(machine=machine,arch='amd64' if machine=='x86_64' else 'arm64')
			source=directory+'/'+os.path.basename(url)
			with urllib.request.urlopen(url,timeout=30)as response,open(source,'wb')as file:
				shutil.copyfileobj(response,file)
		if source.endswith('.zip'):
			run('unzip','-q',source,'-d',directory)
			run(directory+'/aws/install','-u','-b','/usr/bin')
		elif shutil.which('apt-get'):
			run('apt-get','-qq','--no-remove','install',source,error=Waiting)
		else:
			run('yum','-qy','install',source,error=Waiting)
def install(name,source):
	if not is_installed(name,source):
		failure=refresh_lists()
		try:
			install_from(check_available(name)if source=='-' else source)
		except Problem as error:
			raise Waiting(failure)if failure else error from None
	if not is_installed(name,source):
		raise Waiting(f'{source} does not provide it')
	if name==AGENT:
		start_agent()
class State:
	def __init__(self):
		self.text=''
		self.time=0.0
		self.launch=''
		self.first_boot=False
		self.from_image=[]
		self.has_inherited=False
		self.fetches=False
		self.gid=''
		self.sshd=False
		self.users={}
		self.volumes={}
		self.mounts=[]
		self.released={}
		self.problems=[]
		self.failures={}
		self.stopped={}
		self.attempt=0.0
		self.docker=[]
		self.notices={}
		vars(self).update(json.loads(read(STATE+'state.json')or '{}'))
	def save(self):
		write(STATE+'state.json',json.dumps(vars(self),ensure_ascii=False),384)
	def has_fixed_accounts(self):
		return not(self.fetches or self.time or self.first_boot)
	def gid_of(self,group,declared):
		return int(declared.strip('-')or self.gid or grp.getgrnam(group).gr_gid)
	def offer(self,text,time):
		if time>=self.time:
			Declaration(text)
			self.text,self.time=(text,time)
	def require(self,command):
		if not shutil.which(command):
			raise Waiting(command+(' is being installed' if any(('working' in one for one in self.problems))else ' is not installed'))
	@contextmanager
	def step(self,kind,name=''):
		try:
			yield
		except Exception as error:
			self.problems.append({'kind':kind,'name':name,'message':str(error),'waiting':isinstance(error,Waiting)})
@contextmanager
def locked_state():
	with lock('state'):
		state=State()
		yield state
		with state.step('mount','/'):
			state.save()
KEYS='/etc/ssh/csis-keys/'
def find_account(key):
	with suppress(KeyError):
		return pwd.getpwnam(key)if isinstance(key,str)else pwd.getpwuid(key)
	return None
def managed_account(state,name):
	account=find_account(name)
	return account if account and state.users.get(name,-1)in(None,account.pw_uid)else None
def as_user(account,work):
	child=os.fork()
	if not child:
		try:
			signal.alarm(20)
			os.setgroups([])
			os.setgid(account.pw_gid)
			os.setuid(account.pw_uid)
			work()
			os._exit(0)
		finally:
			os._exit(1)
	status=os.waitpid(child,os.WUNTRACED)[1]
	if os.WIFSTOPPED(status):
		os.kill(child,signal.SIGKILL)
	return not status
def has_processes(uid):
	for path in glob.glob('/proc/[0-9]*/status'):
		with suppress(OSError):
			if re.search(f'(?s)State:\t[^Z].*\nUid:\t{uid}\t',read(path)):
				return True
	return False
def end_sessions(account):
	remove('/var/lib/systemd/linger/'+account.pw_name)
	for _ in range(30):
		if not has_processes(account.pw_uid):
			return
		try_run('timeout',5,'loginctl','kill-user','-s','KILL',account.pw_name)
		as_user(account,lambda:os.kill(-1,signal.SIGKILL))
		time.sleep(0.5)
	raise Problem('cannot end the processes')
def expiry(name):
	return[line.split(':')[7]for line in read('/etc/shadow').split('\n')if line.startswith(name+':')]
def sudo_file(account):
	return f'/etc/sudoers.d/csis-{account.pw_uid}'
def adopt_baked_accounts(state):
	for account in pwd.getpwall():
		is_foreign='baked '+account.pw_name in state.text.split('\n')
		if is_foreign or os.path.exists(sudo_file(account)):
			state.from_image.append(account.pw_name)
			if read(account.pw_dir+('/.ssh/authorized_keys' if is_foreign else '/.csis-keys')).strip():
				state.users[account.pw_name]=account.pw_uid
def revoke(state,name):
	remove(KEYS+name)
	account=managed_account(state,name)
	if not account:
		return
	remove(sudo_file(account))
	if account.pw_uid>=1000:
		try:
			if expiry(name)!=['1']:
				run('usermod','-e',1,name)
		finally:
			end_sessions(account)
def home_for(declaration,user):
	if user.uid is None and declaration.mounts_above('/home'):
		return '/var/lib/csis-home/'+user.name
	kept=[name for name in user.former if name not in declaration.users and any((is_within(mount.path,'/home/'+name)for mount in declaration.mounts))]
	return '/home/'+(kept+[user.name])[0]
def usable_shell(user):
	return user.shell if os.access(user.shell,os.X_OK)or user.shell.endswith(('nologin','false'))else '/bin/bash'
def create(state,declaration,user):
	account=find_account(user.name)
	holder=user.uid and find_account(user.uid)
	if holder and holder.pw_name!=user.name:
		raise Problem(f'uid {user.uid} belongs to {holder.pw_name}; change that account with `usermod -u`')
	if account and user.uid not in(None,account.pw_uid):
		raise Problem(f'the account exists with uid {account.pw_uid}; choose another name')
	if account and(not state.first_boot)and(not managed_account(state,user.name)):
		raise Problem('the account was not created by this project; choose another name')
	if state.users.get(user.name,-1)!=user.uid:
		state.users[user.name]=user.uid
		state.save()
	if not account:
		uid=['-u',user.uid]if user.uid else[]
		run('useradd','-M','-p','*','-d',home_for(declaration,user),'-g',user.group,'-s',usable_shell(user),*uid,user.name)
	elif state.first_boot and(not user.uid)and(account.pw_dir=='/home/'+user.name!=home_for(declaration,user)):
		os.makedirs('/var/lib/csis-home',exist_ok=True)
		run('usermod','-m','-d',home_for(declaration,user),user.name)
def restrict(account,user):
	path=KEYS+account.pw_name
	write_keys(path,''.join((key+'\n' for key in user.keys if key.split()[1]in read(path).split())))
	if not user.sudo:
		remove(sudo_file(account))
def update(declaration,user):
	account=pwd.getpwnam(user.name)
	if not user.sudo:
		remove(sudo_file(account))
	write_keys(KEYS+user.name,''.join((key+'\n' for key in user.keys)))
	if user.sudo:
		write(sudo_file(account),user.name+' ALL=(ALL) NOPASSWD:ALL\n',288)
	if expiry(user.name)!=['']:
		run('usermod','-e','',user.name)
	if user.uid and(account.pw_gid,account.pw_shell)!=(grp.getgrnam(user.group).gr_gid,usable_shell(user)):
		run('usermod','-g',user.group,'-s',usable_shell(user),user.name)
def key_files():
	os.makedirs('/run/sshd',exist_ok=True)
	return ''.join(re.findall('(?im)^authorizedkeysfile (.*)',run('sshd','-T','-C','user=csis,host=csis,addr=::1')))
def configure_sshd(state):
	files=key_files()
	if KEYS not in files:
		state.sshd=False
		state.save()
		line=f'AuthorizedKeysFile {KEYS}%u {files}\n'
		write('/etc/ssh/sshd_config.d/00-csis.conf',line)
		if KEYS not in key_files():
			write('/etc/ssh/sshd_config',line+read('/etc/ssh/sshd_config'),384)
	if not state.sshd:
		unit='ssh' if os.path.exists('/lib/systemd/system/ssh.service')else 'sshd'
		run('systemctl','--no-block','reload-or-try-restart',unit)
		state.sshd=True
def reserve_ids(key,lowest):
	text=read('/etc/login.defs')
	pattern=f'(?m)^{key}\\s+(\\d+).*\n'
	highest=min(60000,max(1023,lowest//1000*1000-1),*map(int,re.findall(pattern,text)))
	if f'\n{key} {highest}\n' not in text:
		write('/etc/login.defs',re.sub(pattern,'',text)+f'\n{key} {highest}\n')
def add_subordinate_ids(declaration):
	for path in('/etc/subuid','/etc/subgid'):
		text=read(path)
		for user in declaration.users.values():
			if user.uid and f'\n{user.name}:' not in '\n'+text:
				for former in set(user.former)-set(declaration.users):
					text=re.sub(f'(?m)^{re.escape(former)}:.*\n','',text)
				start=user.uid%64000+1000<<16
				while f':{start}:' in text:
					start+=65536
				text+=f'{user.name}:{start}:65536\n'
		write(path,text)
def create_agent_account():
	if not find_account('ssm-user')and 'ssm-user' not in read(STATE+'userdata'):
		rule='/etc/sudoers.d/ssm-agent-users'
		if not os.path.exists(rule):
			write(rule,'ssm-user ALL=(ALL) NOPASSWD:ALL\n',288)
		os.makedirs('/var/lib/csis-home',exist_ok=True)
		run('useradd','-mb','/var/lib/csis-home','ssm-user')
def reconcile_accounts(state,declaration):
	users=declaration.users.values()
	for name in set(state.users)-set(declaration.users):
		with state.step('user',name):
			account=managed_account(state,name)
			renamed=[user for user in users if account and name in user.former and(user.uid==account.pw_uid)]
			if account and renamed:
				restrict(account,renamed[0])
			else:
				revoke(state,name)
	for name,gid in declaration.entries('group',2):
		with state.step('group',name):
			reserve_ids('GID_MAX',int(gid))
			reserve_ids('UID_MAX',min([user.uid or 60000 for user in users],default=60000))
			if run('getent','group',name,ok=(0,2)).split(':')[2:3]!=[gid]:
				run('groupadd','-g',gid,name)
	for user in users:
		with state.step('user',user.name):
			create(state,declaration,user)
		with state.step('user',user.name):
			account=managed_account(state,user.name)
			if account and user.uid in(None,account.pw_uid):
				update(declaration,user)
			elif account:
				restrict(account,user)
	with state.step('accounts'):
		add_subordinate_ids(declaration)
		if declaration.entries('package '+AGENT):
			create_agent_account()
UNVERIFIED='holds keys that may have been revoked; move back your own'
def create_home(account,user):
	home=account.pw_dir
	for name in user.former:
		old='/home/'+name
		if not os.path.lexists(home)and os.path.lexists(old)and(os.lstat(old).st_uid==user.uid):
			os.rename(old,home)
	os.makedirs(home,exist_ok=True)
	if account.pw_uid and(not os.lstat(home).st_uid)and(not os.path.islink(home)):
		os.chmod(home,448)
		os.lchown(home,account.pw_uid,account.pw_gid)
		as_user(account,lambda:try_run('cp','-rnT','/etc/skel',home))
		try_run('restorecon','-R',home)
	if os.stat(home).st_uid!=account.pw_uid:
		raise Problem(f'{home} belongs to uid {os.stat(home).st_uid}; move it or change its owner')
def remove_managed_keys(home,declared,earlier,origins):
	path,record=(home+'/.ssh/authorized_keys',home+'/.csis-keys')
	managed=set(re.findall('AAAA\\S+',read(record)))|earlier
	is_known=managed or os.path.exists(record)or(not origins)
	managed|=declared
	needed=declared if 'efs' in origins else set()
	lines=read(path).splitlines(True)
	others=[line for line in lines if not managed.intersection(line.split())]
	if not is_known and ''.join(others).strip():
		write(path+'.unverified',read(path+'.unverified')+''.join(others),384)
	kept=[line for line in lines if needed.intersection(line.split())or(is_known and line in others)]
	if kept!=lines:
		write_keys(path,''.join(kept),384)
	write(record,''.join((key+'\n' for key in sorted(managed))),384)
def reconcile_home(state,declaration,user,mounted):
	account=managed_account(state,user.name)
	if not account:
		return
	home=account.pw_dir
	above=declaration.mounts_above(home)
	if any((mount.kind=='efs' and mount.path==home for mount in above)):
		return
	if all((mount.path in mounted for mount in above)):
		create_home(account,user)
	if state.sshd and os.path.exists(home)and(os.stat(home).st_uid==account.pw_uid):
		declared=set(re.findall('AAAA\\S+',' '.join(user.keys)))
		earlier={key for name in[user.name,*user.former]for key in read(STATE+'accounts/'+name).split()}
		origins={mount.kind for mount in above}|({'bake'}if user.name in state.from_image else set())
		if not as_user(account,lambda:remove_managed_keys(home,declared,earlier,origins)):
			fix='its disk is full, so delete files or raise its size' if is_full(home)else 'make it writable'
			raise Problem(f'cannot check the keys in {home}/.ssh; {fix}')
		state.notices[home+'/.ssh/authorized_keys.unverified']=UNVERIFIED
def link_agent_home(declaration):
	account,path=(find_account('ssm-user'),'/home/ssm-user')
	if account and account.pw_dir!=path:
		if os.path.lexists(path)and os.lstat(path).st_uid in[user.uid for user in declaration.users.values()]:
			os.rename(path,f'{path}.{time.time()}')
		if not os.path.lexists(path):
			os.symlink(account.pw_dir,path)
def reconcile_homes(state,declaration):
	mounted=set()
	for mount in declaration.mounts:
		with state.step('mount',mount.name):
			pass
	for user in sorted(declaration.users.values(),key=lambda user:not user.former):
		with state.step('user',user.name):
			signal.alarm(60)
			reconcile_home(state,declaration,user,mounted)
	with suppress(OSError):
		if all((mount.path in mounted for mount in declaration.mounts_above('/home'))):
			signal.alarm(60)
			link_agent_home(declaration)
	signal.alarm(0)
def converge(state,with_mounts=True):
	declaration=Declaration(state.text)
	if declaration.entries('accounts')and(not state.has_fixed_accounts()):
		reconcile_accounts(state,declaration)
	if declaration.users:
		with state.step('sshd'):
			configure_sshd(state)
	reconcile_homes(state,declaration)
def check_packages(state):
	for name,source in Declaration(state.text).entries('package',2):
		with state.step('package',name):
			if not is_installed(name,source):
				busy={'kind':'package','name':name,'message':'it is being installed','waiting':True,'working':True}
				state.problems.append(state.failures.get(name,busy))
			elif name==AGENT and state.first_boot:
				start_agent()
def describe(state):
	return ''.join(('csis-launch: FAILED: {kind} {name}: {message}\n'.format(**problem)for problem in state.problems))
def reconcile(sent=None):
	with locked_state()as state:
		state.problems=[]
		check_packages(state)
		converge(state)
		if state.first_boot:
			state.first_boot=any((one['kind']!='fetch' and one['name']!=AGENT for one in state.problems))
			with state.step('mount','/'):
				remove(STATE+'launch-failed')
				if state.first_boot and(not any(('working' in one for one in state.problems))):
					write(STATE+'launch-failed',describe(state))
	return state
REPEATS='[Service]\nRestartForceExitStatus=75 SIGALRM\nRestartSec=30\nKillMode=process'
def install_unit(name,settings,program=PROGRAM):
	write(f'/etc/systemd/system/csis-{name}.service',f'[Unit]\nWants=network-online.target\nAfter=network-online.target\n{settings}\nExecStart={program} {name}\nStandardOutput=journal+console\n[Install]\nWantedBy=multi-user.target\n')
def enable(*units):
	is_current=False
	run('systemctl','enable',*(['--no-reload']if is_current else[]),*units)
def install_units():
	install_unit('logins','Before=systemd-user-sessions.service ssh.service sshd.service\n[Service]\nType=oneshot\nTimeoutStartSec=180')
	install_unit('reconcile','After=csis-logins.service\n'+REPEATS)
	enable('csis-logins','csis-reconcile')
LAUNCH_INPUT=STATE+'launch-input'
FIRST_BOOT='\n# first boot\n'
def save_launch_input():
	write(LAUNCH_INPUT,json.dumps([os.fsdecode(sys.stdin.buffer.read()),'fetch' in sys.argv,os.environ.get('GID','')]),384)
def begin_first_boot(state):
	if not os.path.exists(LAUNCH_INPUT):
		return
	text,fetches,gid=json.loads(read(LAUNCH_INPUT))
	if state.launch!=digest(text):
		remove(STATE+'launch-applied')
		state.text,script=text.split(FIRST_BOOT,1)
		write(STATE+'userdata',script,384)
		write(STATE+'userdata.result','waiting')
		state.launch,state.time,state.released=(digest(text),0,{})
		state.first_boot,state.fetches,state.gid=(True,fetches,gid)
		state.from_image=[mount.path for mount in Declaration(state.text).mounts]
		adopt_baked_accounts(state)
		state.save()
	install_units()
	os.sync()
	remove(LAUNCH_INPUT)
WANTED='/run/csis/wanted'
def start_work():
	try_run('systemctl','start','--no-block','csis-reconcile')
def missing_packages(state):
	return[problem['name']for problem in state.problems if problem['kind']=='package']
def is_userdata_due(state):
	return not state.first_boot and read(STATE+'userdata.result')=='waiting'
def wait_for_work():
	write(WANTED,'')
	for tick in range(3000):
		if not os.path.exists(WANTED):
			return lock('setup').close()
		if not tick%50:
			start_work()
		time.sleep(0.1)
def install_packages(state):
	missing,state.problems=(missing_packages(state),[])
	for name,source in Declaration(state.text).entries('package',2):
		with state.step('package',name):
			if name in missing:
				install(name,source)
	with locked_state()as current:
		current.failures={problem['name']:problem for problem in state.problems}
def set_up_instance():
	state=reconcile()
	with suppress(OSError):
		if os.path.isdir('/etc/apt'):
			write('/etc/apt/apt.conf.d/50csis','DPkg::Lock::Timeout 600;\n')
	if missing_packages(state):
		install_packages(state)
		state=reconcile()
	if is_userdata_due(state):
		with suppress(subprocess.TimeoutExpired):
			subprocess.Popen([PROGRAM,'userdata']).wait(4*3600)
		state=reconcile()
	return state
def do_work():
	with lock('packages'):
		with lock('setup'):
			remove(WANTED)
			state=set_up_instance()
		os.write(2,os.fsencode(describe(state)))
	end=wait_limit(900 if{problem['kind']for problem in state.problems}<={'package'}else 10)
	while state.problems and time.monotonic()<end and(not os.path.exists(WANTED)):
		time.sleep(1)
	if os.path.exists(WANTED):
		os.execl(PROGRAM,PROGRAM,'reconcile')
	return RETRY if state.problems else 0
def wait_for_rpm():
	for path in glob.glob('/var/lib/rpm/.rpm.lock'):
		with open(path,'a')as file:
			fcntl.lockf(file,fcntl.LOCK_EX)
def run_userdata():
	with suppress(BlockingIOError),lock('userdata',fcntl.LOCK_NB):
		if read(STATE+'userdata.result')!='waiting':
			return
		wait_for_rpm()
		write(STATE+'userdata.result','started')
		environment=dict(os.environ,HOME='/root',USER='root',GID=State().gid)
		code=subprocess.call(['bash','-euo','pipefail',STATE+'userdata'],stdin=subprocess.DEVNULL,env=environment)
		if code:
			write(STATE+'launch-failed',f'csis-launch: FAILED: userdata exited with code {code}\n')
		else:
			write(STATE+'launch-applied',time.strftime('%FT%TZ\n',time.gmtime()))
		write(STATE+'userdata.result',str(code))
def guard_logins():
	end=time.monotonic()+30
	with locked_state()as state:
		state.problems=[]
		converge(state,with_mounts=False)
def settle(end):
	while True:
		state=reconcile()
		if missing_packages(state)or is_userdata_due(state):
			wait_for_work()
			state=State()
		if time.monotonic()>end or not any((problem['waiting']for problem in state.problems)):
			break
		time.sleep(3)
	if not state.problems:
		return 0
	os.write(2,os.fsencode(describe(state)))
	start_work()
	return RETRY
def first_boot():
	with locked_state()as state:
		begin_first_boot(state)
	code=settle(wait_limit(300))
	result=read(STATE+'userdata.result')
	return code or(int(result)if result.isdigit()else 1)
def main(command='',*arguments):
	if command=='launch':
		save_launch_input()
		return first_boot()
	commands={'logins':guard_logins,'reconcile':do_work,'userdata':run_userdata}
	return commands[command]()if command in commands else settle(0)
if __name__=='__main__':
	prepare_process()
	sys.exit(main(*sys.argv[1:]))
