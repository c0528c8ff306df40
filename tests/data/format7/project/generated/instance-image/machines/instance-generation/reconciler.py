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
import zlib
import socket
import base64
import hmac
import struct
import errno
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
def is_active(unit):
	return run('systemctl','is-active',unit,ok=(0,3,4)).strip()=='active'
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
def install_program(source):
	text=f'#!{sys.executable} -I\n{source}'
	is_new=read(PROGRAM)!=text
	write(PROGRAM,text,493)
	return is_new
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
IDLE='/run/csis-idle/'
LONGEST_HOLD=7*86400
def holds():
	found=[]
	for path in glob.glob(IDLE+'holds/*'):
		with suppress(FileNotFoundError):
			facts=os.lstat(path)
			found.append((min(facts.st_mtime,facts.st_ctime+LONGEST_HOLD),facts.st_uid,path))
	return sorted(found)
def held_until():
	return max([end for end,_,_ in holds()if end>time.time()],default=0)
def utc(seconds):
	return time.strftime('%FT%TZ',time.gmtime(seconds))
def hold_command(arguments):
	match=re.fullmatch('(\\d{1,6})([mhd])|off|',' '.join(arguments))
	seconds=int(match[1])*{'m':60,'h':3600,'d':86400}[match[2]]if match and match[1]else 0
	if not match or seconds>LONGEST_HOLD:
		sys.exit('usage: csis-hold [DURATION | off]\nKeeps this instance running for DURATION, such as 90m, 8h or 2d. The limit is 7d.')
	minutes=json.loads(read(IDLE+'status')or '{}').get('minutes')
	if not os.path.isdir(IDLE+'holds'):
		sys.exit('csis-hold: idle stop is not running on this instance')
	own=[path for _,uid,path in holds()if uid==os.getuid()]if arguments else[]
	if seconds:
		descriptor,path=tempfile.mkstemp(dir=IDLE+'holds')
		os.close(descriptor)
		os.utime(path,(0,time.time()+seconds))
	remove(*own)
	print(f'This instance stops after {minutes} idle minutes.' if minutes else 'This instance does not stop when it is idle.')
	print(f'A hold keeps it running until {utc(held_until())}.' if held_until()else 'There is no hold.')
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
def own_source(source):
	return source.split('|')[0 if shutil.which('apt-get')else-1]
def is_installed(name,source):
	if not own_source(source):
		return True
	return has_package(name)if source=='-' else has_command(name)
def start_agent():
	try_run('systemctl','enable','--now','--no-block',AGENT)
def install_from(source):
	source=own_source(source)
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
RESERVE=STATE+'reserve'
def release_reserve():
	if is_full('/'):
		remove(RESERVE)
def keep_reserve():
	with suppress(OSError),open(RESERVE,'ab')as file:
		os.posix_fallocate(file.fileno(),0,(4 if is_full('/',256)else 64)<<20)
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
		release_reserve()
		state=State()
		yield state
		with state.step('mount','/'):
			state.save()
		keep_reserve()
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
def rename(state,declaration,user):
	account=user.uid and find_account(user.uid)
	if not account or account.pw_name not in user.former or(not managed_account(state,account.pw_name)):
		return
	if find_account(user.name):
		raise Problem('another account has that name; choose another one')
	state.users[user.name]=user.uid
	state.save()
	end_sessions(account)
	for path in glob.glob('/var/spool/cron/**/'+account.pw_name,recursive=True):
		os.rename(path,os.path.dirname(path)+'/'+user.name)
	run('usermod','-l',user.name,'-d',home_for(declaration,user),account.pw_name)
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
	if user.uid and any((mount.kind=='efs' for mount in declaration.mounts)):
		if not account.pw_gecos:
			run('usermod','-c',',,,,umask=002',user.name)
		write('/etc/profile.d/csis-umask.sh','case $(getent passwd "$(id -u)") in *umask=002*) umask 002 ;; esac\n')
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
	for user in users:
		with state.step('user',user.name):
			rename(state,declaration,user)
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
def check_kernels(home,pid,since):
	server=json.loads(read(glob.glob(f'{home}/.local/share/jupyter/runtime/*server-{pid}.json')[0]))
	url='http://localhost:{port:d}/{0}api/kernels?no_track_activity=1'.format(server['base_url'][1:],**server)
	request=urllib.request.Request(url,None,{'Authorization':'token '+server['token']})
	opener=urllib.request.OpenerDirector()
	opener.add_handler(urllib.request.HTTPHandler())
	kernels=json.load(opener.open(request,timeout=10))
	if all((kernel['last_activity'][:19]<utc(since)[:19]for kernel in kernels)):
		raise Problem('idle')
def has_active_kernel(uid,pid,since):
	account=find_account(uid)
	return account is not None and as_user(account,lambda:check_kernels(account.pw_dir,pid,since))
BUSY_CORES=0.1
BUSY_DISK=200000
BUSY_NETWORK=10000
BUSY_GPU=5
PACKAGE_MANAGERS=('apt','apt-get','dpkg','dnf','dnf-3','yum','rpm')
def is_person(uid):
	return 1000<=uid!=65534
def terminals():
	return glob.glob('/dev/pts/[0-9]*')
class Sample:
	def __init__(self):
		self.time=time.monotonic()
		ticks=os.sysconf('SC_CLK_TCK')
		self.cpu=sum(map(int,read('/proc/stat').split()[1:4]))/ticks
		disks=[read(path).split()for path in glob.glob('/sys/block/[nsvx]*/stat')]
		self.disk=512*sum((int(words[2])+int(words[6])for words in disks))
		cards=[line.replace(':',' ').split()for line in read('/proc/net/dev').splitlines()[2:]]
		self.network=sum((int(words[1])+int(words[9])for words in cards if words[0]!='lo'))
		self.typed=set()
		for path in terminals():
			with suppress(FileNotFoundError):
				self.typed.add((path,os.stat(path).st_atime))
		self.names=set()
		self.user_cpu={}
		self.written=set()
		self.notebooks=[]
		for path in glob.glob('/proc/[0-9]*'):
			with suppress(FileNotFoundError,ProcessLookupError,PermissionError,IndexError):
				head,_,tail=read(path+'/stat').rpartition(')')
				self.names.add(head.partition('(')[2])
				words=tail.split()
				if is_person(os.stat(path).st_uid):
					self.user_cpu[path,words[19]]=sum(map(int,words[11:15]))/ticks
					self.written.update(((path,count)for count in re.findall('\\nwrite_bytes: ([1-9]\\d*)',read(path+'/io'))))
					if re.search('jupyter|notebook',read(path+'/cmdline')):
						self.notebooks.append((os.stat(path).st_uid,path[6:]))
def is_gpu_busy():
	if not glob.glob('/dev/nvidia[0-9]*'):
		return False
	loads=run('timeout',20,'nvidia-smi','--query-gpu=utilization.gpu','--format=csv,noheader,nounits').split()
	return max(map(int,loads))>=BUSY_GPU
def work_of_people(before,now):
	if now.typed-before.typed:
		return 'terminal'
	if sum((used-before.user_cpu.get(key,0)for key,used in now.user_cpu.items()))>=BUSY_CORES*(now.time-before.time):
		return 'cpu'
	since=time.time()-(time.monotonic()-before.time)
	return 'notebook' if any((has_active_kernel(uid,pid,since)for uid,pid in now.notebooks))else ''
def machine_load(before,now):
	seconds=now.time-before.time
	if now.cpu-before.cpu>=BUSY_CORES*seconds:
		return 'cpu'
	if now.disk-before.disk>=BUSY_DISK*seconds:
		return 'disk'
	return 'network' if now.network-before.network>=BUSY_NETWORK*seconds else ''
def is_being_maintained(now):
	held=read('/proc/locks')
	for path in glob.glob('/run/csis/*'):
		with suppress(FileNotFoundError):
			facts=os.stat(path)
			if f' {os.major(facts.st_dev):02x}:{os.minor(facts.st_dev):02x}:{facts.st_ino} ' in held:
				return True
	return bool(now.names.intersection(PACKAGE_MANAGERS))
LAST_KILL=STATE+'memory.json'
GOES_ON='OOMPolicy=continue\n'
PROTECTIONS={'system.slice':'[Slice]\nMemoryMin=160M\n','init.scope':'[Scope]\nMemoryMin=16M\n','systemd-journald.service systemd-logind.service dbus.service dbus-broker.service':'[Service]\nMemoryMin=16M\n','ssh.service sshd.service':'[Service]\nMemoryMin=24M\n'+GOES_ON,'csis-idle.service csis-reconcile.service':'[Service]\nMemoryMin=32M\n'+GOES_ON,'amazon-ssm-agent.service snap.amazon-ssm-agent.amazon-ssm-agent.service':'[Service]\nMemoryMin=96M\nOOMScoreAdjust=-200\n'+GOES_ON}
def protect_services():
	for units,settings in PROTECTIONS.items():
		for unit in units.split():
			write(f'/etc/systemd/system/{unit}.d/50-csis-memory.conf',settings)
	if 'yes' in run('systemctl','show','-p','NeedDaemonReload','system.slice'):
		run('systemctl','daemon-reload')
def kill_count():
	return int('0'+''.join(re.findall('oom_kill (\\d+)',read('/proc/vmstat'))))
def last_kill():
	log=''
	with suppress(Problem,OSError):
		log=run('timeout',10,'journalctl','-kq','-p3..3','-n200','-oshort-unix')if kill_count()else ''
	kills=re.findall('(?m)^(\\d+)\\S* \\S+ kernel: Out of memory: Kill\\w* process \\d+ \\((.*?)\\) ',log)
	if not kills:
		return dict(json.loads(read(LAST_KILL)or '{}'))
	total=int(read('/proc/meminfo').split()[1])
	return{'time':utc(int(kills[-1][0])),'program':kills[-1][1],'mebibytes':total>>10}
def remember_kills(known):
	count=kill_count()
	with suppress(OSError,ValueError):
		if count!=known:
			write(LAST_KILL,json.dumps(last_kill()))
	return count
SSHD_CONFIG='/etc/ssh/sshd_config'
SSH_DROP_IN=SSHD_CONFIG+'.d/00-csis-ssh.conf'
LOGINS_OPEN='/run/csis-logins-open'
CURRENT='/run/csis/current'
NO_PASSWORDS={'AuthenticationMethods':'publickey','PasswordAuthentication':'no','KbdInteractiveAuthentication':'no'}
OWN_BLOCK='(?s)# csis begin\n.*?# csis end\n'
def foreign_sshd_text():
	paths=[*sorted(glob.glob(SSHD_CONFIG+'.d/*.conf')),SSHD_CONFIG]
	return re.sub(OWN_BLOCK,'','\n'.join(map(read,paths)))
def sshd_settings(user):
	os.makedirs('/run/sshd',exist_ok=True)
	return run('sshd','-T','-C',f'user={user},host=csis,addr=192.0.2.1').split('\n')
def overridden_setting(declaration,wanted):
	differs=re.search('(?im)^\\s*match\\b',foreign_sshd_text())
	for user in['root',*(declaration.users if differs else[])]:
		found=sshd_settings(user)
		for name,value in wanted.items():
			if f'{name.lower()} {value}' not in found:
				return f'{name} for {user}'
	return ''
def write_sshd_block(state,declaration,wanted):
	block='# csis begin\nMatch all\n'+''.join((f'{name} {value}\n' for name,value in wanted.items()))+'# csis end\n'
	config=read(SSHD_CONFIG)
	is_appended=re.search(OWN_BLOCK,config)
	if read(SSH_DROP_IN)==block and(not is_appended or block in config)and(not overridden_setting(declaration,wanted)):
		return
	state.sshd=False
	state.save()
	write(SSH_DROP_IN,block)
	if is_appended or overridden_setting(declaration,wanted):
		write(SSHD_CONFIG,re.sub(OWN_BLOCK,'',config).rstrip('\n')+'\n'+block,384)
	check_sshd(declaration,wanted)
def check_sshd(declaration,wanted):
	overridden=overridden_setting(declaration,wanted)
	if overridden:
		raise Problem(f'a Match block in the configuration of sshd overrides {overridden}; remove it')
def keeps_revoked_access(state,declaration):
	owners={name:user for user in declaration.users.values()for name in user.former}
	owners.update(declaration.users)
	for name in state.users:
		account=managed_account(state,name)
		if set(read(KEYS+name).splitlines())-set(owners[name].keys if name in owners else[]):
			return name
		if name not in owners and account and(account.pw_uid>=1000)and(expiry(name)!=['1']):
			return name
	return ''
def open_logins(state,declaration):
	if os.path.lexists(LOGINS_OPEN):
		return
	if not os.path.exists(CURRENT):
		raise Waiting('logins stay closed until the accounts can be fetched')
	name=keeps_revoked_access(state,declaration)
	if name:
		raise Waiting('logins stay closed until access is revoked for '+name)
	lists=re.findall('(?im)^\\s*revokedkeys\\s+(/\\S+)',foreign_sshd_text())
	os.symlink((lists+['/dev/null'])[0],LOGINS_OPEN)
def reconcile_ssh(state,declaration):
	if declaration.entries('ssh'):
		with state.step('ssh'):
			open_logins(state,declaration)
		with state.step('ssh'):
			write_sshd_block(state,declaration,dict(NO_PASSWORDS,RevokedKeys=LOGINS_OPEN))
	elif LOGINS_OPEN in read(SSH_DROP_IN):
		with state.step('ssh'):
			write_sshd_block(state,declaration,NO_PASSWORDS)
def confirm_ssh(state,declaration):
	check_sshd(declaration,dict(NO_PASSWORDS,RevokedKeys=LOGINS_OPEN))
	if not state.sshd:
		raise Problem('sshd has not been reloaded')
	if not os.path.exists(LOGINS_OPEN):
		raise Waiting('logins are closed')
	paths=[line[8:]+'.pub' for line in sshd_settings('root')if line.startswith('hostkey ')]
	keys=sorted(filter(None,map(read,paths)),key=lambda key:'ed25519' not in key.split()[0])
	if not keys:
		raise Problem('sshd has no public host key')
	return ' '.join(keys[0].split()[:2])
BLOCK='/sys/class/block/'
def find_disk(mount):
	serial=mount.source.replace('-','')
	for node in glob.glob(BLOCK+'nvme*n1'):
		if read(node+'/device/serial').strip()==serial:
			return '/dev/'+os.path.basename(node)
	link='/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_'+serial
	if os.path.exists(link):
		return os.path.realpath(link)
	return mount.via if os.path.exists(mount.via)and(not os.path.islink(mount.via))else ''
def partitions(disk):
	return['/dev/'+path.split('/')[-2]for path in glob.glob(BLOCK+os.path.basename(disk)+'/*/partition')]
def probe(device):
	return dict(re.findall('(?m)^(\\w*(?:TYPE|UUID|USAGE))=(?!atari)(.*)',run('blkid','-p','-o','export',device,ok=(0,2))))
def looks_unused(disk):
	kinds=set()
	with open(disk,'rb')as file:
		size=file.seek(0,os.SEEK_END)
		for part in range(16):
			file.seek(size//16*part)
			data=file.read(1<<18)
			kinds.add(data.count(0)==len(data))
			if data.strip(b'\x00')and len(zlib.compress(data,1))<len(data):
				return False
	return len(kinds)==1
def format_if_new(state,mount,disk):
	volume=state.volumes[mount.source]
	with open(disk,'rb')as file:
		head=file.read(512)
	is_unfinished=not probe(disk)or(head[:4]==b'XFSB' and head[126])
	if not volume['stage']:
		if is_unfinished and(not(mount.flag=='new' and looks_unused(disk))):
			return
		if is_unfinished:
			state.require('mkfs.xfs')
		volume['stage']='formatting' if is_unfinished else 'used'
		state.save()
	if volume['stage']=='formatting' and mount.flag=='new':
		if is_unfinished:
			run('mkfs.xfs','-f',disk)
		volume['stage']='formatted'
		state.save()
def find_file_system(state,mount):
	disk=find_disk(mount)
	if not disk:
		raise Waiting(f'volume {mount.source} is not attached')
	format_if_new(state,mount,disk)
	found=[(device,probe(device))for device in 'PTTYPE' in probe(disk)and partitions(disk)or[disk]]
	usable=[one for one in found if one[1].get('USAGE')=='filesystem' and(one[1]['TYPE']!='vfat' or len(found)==1)]
	if len(usable)==1:
		return usable[0]
	if probe(disk):
		kinds=', '.join((facts.get('TYPE','a partition')for _,facts in found))
		raise Problem(f'volume {mount.source} holds {kinds}; only a single file system can be mounted')
	raise Problem(f'volume {mount.source} has no readable file system and may hold data, so it was not formatted; take a snapshot and run `xfs_repair {disk}`, or `mkfs.xfs {disk}` if it is empty')
def make_uuid_unique(device,facts,path):
	if len(run('blkid','-c','/dev/null','-o','device','-t','UUID='+facts['UUID'],ok=(0,2)).split())<2:
		return
	if facts['TYPE']=='xfs':
		run('unshare','-m','mount','-o','nouuid',device,path)
		run('xfs_admin','-U','generate',device)
	else:
		run('e2fsck','-fp',device,ok=(0,1))
		run('tune2fs','-U','random',device)
	facts.update(probe(device))
	try_run('udevadm','trigger','-w',device)
def grow(state,key,path,kind):
	number=os.stat(path).st_dev
	node=os.path.realpath(f'/sys/dev/block/{os.major(number)}:{os.minor(number)}')
	partition=read(node+'/partition').strip()
	disk=os.path.dirname(node)if partition else node
	volume=state.volumes.setdefault(key,{})
	if kind not in('xfs','ext3','ext4')or os.path.exists(node+'/dm')or(partition and(not shutil.which('growpart'))):
		volume['size']=-1
		return
	size=int(read(disk+'/size'))>>21
	if volume.get('size')!=size:
		if partition:
			run('env','TMPDIR=/dev/shm','growpart','/dev/'+os.path.basename(disk),partition,ok=(0,1))
		run(*(['xfs_growfs','-d',path]if kind=='xfs' else['resize2fs','/dev/'+os.path.basename(node)]))
		volume['size']=size
def unescape(field):
	return re.sub('\\\\(\\d{3})',lambda match:chr(int(match[1],8)),field)
def mounted_at(path):
	try:
		descriptor=os.open(path,os.O_PATH)
	except FileNotFoundError:
		return[]
	number=re.findall('mnt_id:\\s*(\\d+)',read(f'/proc/self/fdinfo/{descriptor}'))
	os.close(descriptor)
	for line in read('/proc/self/mountinfo').split('\n'):
		words=line.split(' ')
		if words[:1]==number and unescape(words[4])==path:
			return words[-3:-1]
	return[]
def is_line_for(line,path):
	words=line.split()
	return len(words)>3 and words[0][0]!='#' and(resolve(unescape(words[1]))==path)
def fstab_line(path):
	return next((line for line in read('/etc/fstab').split('\n')if is_line_for(line,path)),'')
def set_fstab_line(path,source='',rest=''):
	lines=[line for line in read('/etc/fstab').splitlines()if not is_line_for(line,path)]
	if source:
		escaped=re.sub('[ \\t\\\\]',lambda match:'\\'+format(ord(match[0]),'03o'),path)
		lines.append(f'{source} {escaped} {rest}')
	write('/etc/fstab',''.join((line+'\n' for line in lines)))
	try_run('systemctl','daemon-reload')
def has_efs_line(mount):
	words=set(re.split('[\\s,]',fstab_line(mount.path)))
	return{mount.source+':/','accesspoint='+mount.via}<=words or f'{mount.source}.{mount.flag}:{mount.via}' in words
def is_mounted(mount):
	found=mounted_at(mount.path)
	if not found:
		return False
	if mount.kind=='efs':
		return has_efs_line(mount)
	disk=find_disk(mount)
	return bool(disk)and os.path.realpath(found[1])in[disk,*partitions(disk)]
AFTER_MOUNTS='/etc/systemd/system/docker.service.d/csis.conf'
def reconcile_docker_group(state,declaration):
	wanted={name for name in declaration.users if declaration.entries('docker')and managed_account(state,name)}
	if not wanted and(not state.docker):
		return
	run('groupadd','-rf','docker')
	members=set(grp.getgrnam('docker').gr_mem)
	renamed={user.name for user in declaration.users.values()if set(user.former)&set(state.docker)}
	leaving=(set(state.docker)|renamed)-wanted
	if wanted-set(state.docker):
		state.docker=sorted(wanted|leaving)
		state.save()
	if members!=members-leaving|wanted:
		run('gpasswd','-M',','.join(sorted(members-leaving|wanted)),'docker')
	for name in leaving.intersection(declaration.users):
		account=managed_account(state,name)
		if account and(not declaration.users[name].sudo):
			end_sessions(account)
	state.docker=sorted(wanted)
def reconcile_docker(declaration):
	if not declaration.entries('docker')or not has_command('dockerd'):
		return
	mounts=run('systemd-escape','-p','--suffix=mount','/',*[mount.path for mount in declaration.mounts])
	text='[Unit]\nAfter='+mounts
	if read(AFTER_MOUNTS)!=text:
		write(AFTER_MOUNTS,text)
		run('systemctl','enable','docker',error=Waiting)
	if not is_active('docker'):
		if all(map(is_mounted,declaration.mounts)):
			run('systemctl','enable','--now','--no-block','docker',error=Waiting)
		raise Waiting('it is not running yet; see `journalctl -u docker`')
def metadata(path):
	base=os.environ.get('AWS_EC2_METADATA_SERVICE_ENDPOINT','http://169.254.169.254')+'/latest/'
	direct=urllib.request.build_opener(urllib.request.ProxyHandler({}))
	request=urllib.request.Request(base+'api/token',b'',{'X-aws-ec2-metadata-token-ttl-seconds':'60'},method='PUT')
	token=direct.open(request,timeout=5).read()
	request=urllib.request.Request(base+'meta-data/'+path,None,{'X-aws-ec2-metadata-token':token})
	return os.fsdecode(direct.open(request,timeout=5).read())
def get_parameter(url,region,keys,name):
	body=json.dumps({'Name':name})
	now=time.strftime('%Y%m%dT%H%M%SZ',time.gmtime())
	headers={'content-type':'application/x-amz-json-1.1','host':url.split('/')[2],'x-amz-date':now,'x-amz-security-token':keys['Token'],'x-amz-target':'AmazonSSM.GetParameter'}
	names,scope=(';'.join(headers),f'{now[:8]}/{region}/ssm/aws4_request')
	request='\n'.join(['POST','/','',*map(':'.join,headers.items()),'',names,digest(body)])
	key=('AWS4'+keys['SecretAccessKey']).encode()
	for text in[*scope.split('/'),'\n'.join(['AWS4-HMAC-SHA256',now,scope,digest(request)])]:
		key=hmac.new(key,text.encode(),'sha256').digest()
	headers['authorization']='AWS4-HMAC-SHA256 Credential='+keys['AccessKeyId']+f'/{scope}, SignedHeaders={names}, Signature={key.hex()}'
	try:
		return json.load(urllib.request.urlopen(urllib.request.Request(url,body.encode(),headers),timeout=10))['Parameter']
	except urllib.error.HTTPError as error:
		code=json.load(error).get('__type','')
		if 'ParameterNotFound' not in code:
			raise Problem(f'cannot read {name}: {code}')from None
def fetch(name=''):
	region=metadata('placement/region')
	url=os.environ.get('AWS_ENDPOINT_URL_SSM')or f'https://ssm.{region}.'+metadata('services/domain')
	keys=json.loads(metadata('iam/security-credentials/'+metadata('iam/security-credentials/')))
	profile=json.loads(metadata('iam/info'))['InstanceProfileArn'].split('/')[-1]
	prefix=f'/csis/{profile}/accounts/'+(name or metadata('instance-id'))
	first=get_parameter(url,region,keys,prefix+'/0')
	if not first:
		return(b'',0)
	count,expected,text=first['Value'].split()
	for index in range(1,int(count)):
		text+=(get_parameter(url,region,keys,f'{prefix}/{index}')or first)['Value'].split()[2]
	if digest(text)!=expected:
		raise Waiting('it is being published')
	return(base64.b64decode(text),first['LastModifiedDate'])
NFS_OPTIONS='_netdev,nfsvers=4.1,rsize=1048576,wsize=1048576,hard,timeo=600,retrans=2,noresvport,nosuid,nodev,nofail'
def mount_helper(mount):
	return 'mount.nfs4' if mount.via[0]=='/' else 'mount.efs'
def run_on_efs(*command):
	run('timeout',60,*command,error=Waiting,timed_out='the file system did not answer in 60 seconds; its security group must allow port 2049')
def set_up_nfs(state,declaration,mount):
	host=f'{mount.source}.{mount.flag}'
	script='mount -t nfs4 -o nfsvers=4.1 "$0:/" "$1"; [ -e "$1$2" ] || install -d -m "$3" -g "$4" "$1$2"'
	gid=state.gid_of(*declaration.entries('owner',2)[0])
	run_on_efs('unshare','-m','sh','-ec',script,host,mount.path,mount.via,mount.mode,gid)
	set_fstab_line(mount.path,f'{host}:{mount.via}',f'nfs4 {NFS_OPTIONS} 0 0')
def ask_amazon(host):
	name=b''.join((bytes([len(label)])+label for label in host.encode().split(b'.')))+b'\x00'
	question=os.urandom(2)+b'\x01\x00\x00\x01'+bytes(6)+name+b'\x00\x01\x00\x01'
	with socket.socket(type=socket.SOCK_DGRAM)as resolver:
		resolver.settimeout(3)
		resolver.connect((os.environ.get('CSIS_VPC_RESOLVER','169.254.169.253'),53))
		resolver.send(question)
		reply=resolver.recv(512)
	record=reply[len(question):].replace(name,b'\xc0\x0c',1)
	if reply[:2]!=question[:2]or record[:6]!=b'\xc0\x0c\x00\x01\x00\x01':
		raise OSError('no address')
	return socket.inet_ntoa(record[12:16])
def pin_efs_names(state,declaration):
	failed={problem['name']for problem in state.problems if problem['waiting']}
	for mount in declaration.mounts:
		if mount.kind!='efs' or mount.name not in failed or(not shutil.which(mount_helper(mount))):
			continue
		with suppress(OSError):
			host=f'{mount.source}.efs.'+metadata('placement/region')+'.'+metadata('services/domain')
			end=f' {host} # csis'
			others=[line for line in read('/etc/hosts').splitlines()if not line.endswith(end)]
			write('/etc/hosts','\n'.join([*others,ask_amazon(host)+end,'']))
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
def protect_ssh_files(directory):
	os.makedirs(directory,448,exist_ok=True)
	for name in('','config','authorized_keys'):
		if not os.path.lexists(directory+name):
			write(directory+name,'',384)
		if os.stat(directory+name).st_mode&18:
			os.chmod(directory+name,384 if name else 448)
def restore_keys(path,original):
	others=[line+'\n' for line in(read(path)+'\n'+read(path+'2')).splitlines()if line not in original]
	if others:
		write(path+'.unverified',read(path+'.unverified')+''.join(others),384)
		write(path,original,384)
		remove(path+'2')
def restore_keys_of_image(state,declaration):
	for account in pwd.getpwall():
		path=account.pw_dir+'/.ssh/authorized_keys'
		if account.pw_name not in declaration.users and is_within(path,'/home')and os.path.exists(os.path.dirname(path)):
			state.notices[path+'.unverified']=UNVERIFIED
			if not as_user(account,functools.partial(restore_keys,path,read('/home.before-mount'+path[5:]))):
				os.rename(os.path.dirname(path),account.pw_dir+'/.ssh.unverified-'+os.uname().nodename)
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
		if 'umask=002' in account.pw_gecos:
			as_user(account,lambda:protect_ssh_files(home+'/.ssh/'))
def link_agent_home(declaration):
	account,path=(find_account('ssm-user'),'/home/ssm-user')
	if account and account.pw_dir!=path:
		if os.path.lexists(path)and os.lstat(path).st_uid in[user.uid for user in declaration.users.values()]:
			os.rename(path,f'{path}.{time.time()}')
		if not os.path.lexists(path):
			os.symlink(account.pw_dir,path)
def prepare_mount_in_home(state,declaration,path):
	for user in declaration.users.values():
		account=managed_account(state,user.name)
		if account and is_within(os.path.dirname(path),account.pw_dir):
			create_home(account,user)
			as_user(account,lambda:os.makedirs(path))
ASIDE='.before-mount'
SYSTEM='/((etc|s?bin|boot|lib\\d*|usr/(s?bin|lib\\w*|local/sbin)|var/lib/(amazon|cloud|csis|dpkg|rpm))(/.*)?|opt|tmp|usr(/\\w+)?|var(/lib|/log|/tmp)?|)'
def seal(path):
	os.makedirs(path,exist_ok=True)
	if not mounted_at(path)and(not os.listdir(path)):
		try_run('chattr','+i',path)
def services_in(path):
	found=set()
	for link in glob.glob('/proc/*/fd/*')+glob.glob('/proc/*/cwd'):
		with suppress(OSError):
			if is_within(os.readlink(link),path):
				groups=read('/proc/'+link.split('/')[2]+'/cgroup')
				found.update(re.findall('system.slice.*/((?!ssh|cloud-|csis-|.*ssm-agent)[^/\\n]+\\.service)',groups))
	return sorted(found)
def clear_mount_point(state,mount):
	path=mount.path
	if os.listdir(path):
		if not state.first_boot or path not in state.from_image or re.fullmatch(SYSTEM,path):
			raise Problem('it is not empty, and the mount would hide its files; move them or choose another mount_point')
		if path!='/home':
			state.notices[path+ASIDE]='holds the files that the image had at that mount point'
		services=state.stopped.setdefault(path,services_in(path))
		state.save()
		if services:
			run('systemctl','stop',*services)
		run('mv','-T',path,path+ASIDE)
		seal(path)
def attach(state,declaration,mount):
	path=mount.path
	parents=['/home',*(other.path for other in declaration.mounts)]
	if any((is_within(os.path.dirname(mount.name),parent)for parent in parents))and path!=os.path.normpath(mount.name):
		raise Problem('it is behind a symbolic link; remove the link')
	found=mounted_at(path)
	if found:
		if not re.search('accesspoint=|noresvport,nosuid|nofail,x-systemd.growfs',fstab_line(path)):
			raise Problem('something else is mounted there; unmount it or choose another mount_point')
		run('umount',path)
	prepare_mount_in_home(state,declaration,path)
	seal(path)
	if mount.kind=='efs':
		state.require(mount_helper(mount))
		clear_mount_point(state,mount)
		if mount.via[0]=='/':
			set_up_nfs(state,declaration,mount)
		elif not has_efs_line(mount):
			iam=',iam' if mount.flag=='iam' else ''
			set_fstab_line(path,mount.source+':/',f'efs _netdev,tls,accesspoint={mount.via},nosuid,nodev,nofail{iam} 0 0')
	else:
		device,facts=find_file_system(state,mount)
		clear_mount_point(state,mount)
		if facts['UUID']not in fstab_line(path):
			make_uuid_unique(device,facts,path)
		options=ensure_volume_line(path,facts)
	try:
		if mount.kind=='efs':
			run_on_efs('mount',path)
		else:
			run('mount','-o',options,device,path)
	except Problem:
		if not is_mounted(mount):
			raise
def ensure_volume_line(path,facts):
	if facts['UUID']not in fstab_line(path):
		set_fstab_line(path,'UUID='+facts['UUID'],facts['TYPE']+' defaults,nofail,x-systemd.growfs 0 2')
	return fstab_line(path).split()[3]
def copy_image_files(path):
	copy=path+'/.csis-'+os.uname().nodename
	for name in set(os.listdir(path+ASIDE))-set(os.listdir(path)):
		run('rm','-rf',copy)
		run('cp','-aT',f'{path}{ASIDE}/{name}',copy)
		run('mv','-T',copy,f'{path}/{name}',error=Waiting)
def share(path):
	name,others=('system.posix_acl_default',os.stat(path).st_mode&7)
	with suppress(OSError):
		os.getxattr(path,name)
		return
	os.setxattr(path,name,struct.pack('<I'+'HHi'*3,2,1,7,-1,4,7,-1,32,others,-1))
def set_up(state,declaration,mount):
	path,volume=(mount.path,state.volumes[mount.source])
	is_new=volume['stage']=='formatted'
	if state.first_boot and os.path.exists(path+ASIDE)and(is_new or path=='/home'):
		copy_image_files(path)
		if is_new:
			run('chown','--reference',path+ASIDE,path)
			run('chmod','--reference',path+ASIDE,path)
	if is_new:
		try_run('restorecon','-R',path)
	if state.first_boot and path=='/home' and declaration.entries('accounts'):
		restore_keys_of_image(state,declaration)
	if mount.kind=='efs':
		if path=='/home':
			run('chmod','o+x',path)
			try_run('setsebool','-P','use_nfs_home_dirs',1)
		return
	for group,gid in declaration.entries('owner',2):
		directory=f'{path}/{group}'
		if os.path.islink(directory)or(path=='/home' and group in declaration.users):
			continue
		if volume.get('mounted')or not os.path.exists(directory):
			os.makedirs(directory,exist_ok=True)
			os.chown(directory,-1,state.gid_of(group,gid))
			os.chmod(directory,int(mount.mode,8))
		share(directory)
def reconcile_mount(state,declaration,mount):
	volume=state.volumes.setdefault(mount.source,{'stage':''})
	if mount.path not in state.mounts:
		state.mounts.append(mount.path)
	if not is_mounted(mount):
		if state.released.get(mount.path,-1)>=state.time:
			return
		for parent in declaration.mounts_above(os.path.dirname(mount.path)):
			if not is_mounted(parent):
				raise Problem(f'{parent.name} is not mounted')
		volume['mounted']=True
		state.save()
		attach(state,declaration,mount)
		if not is_mounted(mount):
			raise Waiting('it is not mounted')
	if volume['stage']!='formatted':
		volume['stage']='used'
	if volume.get('ready')!=mount.path:
		set_up(state,declaration,mount)
		volume['ready']=mount.path
	if mount.kind=='efs' and mount.path=='/home' and(not volume.get('sticky')):
		run('chmod','+t','/home')
		volume['sticky']=True
	if state.stopped.get(mount.path):
		run('systemctl','start','--no-block',*state.stopped.pop(mount.path))
	if mount.kind=='ebs':
		kind,device=mounted_at(mount.path)
		ensure_volume_line(mount.path,probe(device))
		grow(state,mount.source,mount.path,kind)
def reconcile_mounts(state,declaration):
	for path in sorted(set(state.mounts)-{mount.path for mount in declaration.mounts},reverse=True):
		with state.step('mount',path):
			if mounted_at(path):
				run('umount',path)
			set_fstab_line(path)
			if is_within(path,'/home'):
				try_run('chattr','-i',path)
			state.mounts.remove(path)
	for mount in declaration.mounts:
		with state.step('mount',mount.name):
			reconcile_mount(state,declaration,mount)
def refresh(state):
	with state.step('fetch'):
		text,published=fetch()if state.fetches else(b'',0)
		if text:
			state.offer(os.fsdecode(text),published)
			write(CURRENT,'')
			return True
	return False
def reconcile_homes(state,declaration):
	mounted=set()
	for mount in declaration.mounts:
		with state.step('mount',mount.name):
			if is_mounted(mount):
				mounted.add(mount.path)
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
	with state.step('declaration'):
		state.save()
		if declaration.entries('partial'):
			raise Waiting('the accounts have not been fetched yet')
	if declaration.entries('accounts')and(not state.has_fixed_accounts()):
		reconcile_accounts(state,declaration)
	reconcile_ssh(state,declaration)
	if declaration.entries('ssh')or declaration.users:
		with state.step('sshd'):
			configure_sshd(state)
	if declaration.entries('mounts'):
		with state.step('docker'):
			reconcile_docker_group(state,declaration)
	if with_mounts and declaration.entries('mounts'):
		reconcile_mounts(state,declaration)
		pin_efs_names(state,declaration)
		with state.step('docker'):
			reconcile_docker(declaration)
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
		if not refresh(state)and sent:
			state.offer(*sent)
			write(CURRENT,'')
		check_packages(state)
		converge(state)
		if state.first_boot:
			state.first_boot=any((one['kind']!='fetch' and one['name']!=AGENT for one in state.problems))
			with state.step('mount','/'):
				remove(STATE+'launch-failed')
				if state.first_boot and(not any(('working' in one for one in state.problems))):
					write(STATE+'launch-failed',describe(state))
	return state
def without_grants(text,grants):
	kept=[]
	for line in text.split('\n'):
		words=line.split(' ')
		revoked=[what for user,what in grants if words[0]in('user','former','key')and words[1]==user]
		if 'login' in revoked or(words[0]=='key' and digest(words[3])[:16]in revoked):
			continue
		if words[0]=='user' and 'sudo' in revoked:
			words[4]='-'
		kept.append(' '.join(words))
	return '\n'.join(kept)
def revoke_grants(grants):
	with locked_state()as state:
		state.problems=[problem for problem in state.problems if problem['kind']not in('user','ssh','sshd','fetch','declaration')]
		refresh(state)
		text=without_grants(state.text,grants)
		if text!=state.text:
			state.offer(text,state.time+0.001)
		converge(state,with_mounts=False)
	return state
WARNING_MINUTES=5
LONGEST_DOUBT=8*60
LONGEST_POSTPONEMENT=2*60
HOLD_ADVICE='`csis-hold 8h` keeps it running.'
SCRATCH_WARNING=' A stop erases the instance store, such as /opt/dlami/nvme.'
def idle_limit(declaration):
	return max([int(words[0])for words in declaration.entries('idle')],default=0)
def write_to(devices,text):
	for path in devices:
		with suppress(OSError),open(os.open(path,os.O_WRONLY|os.O_NONBLOCK|os.O_NOCTTY),'wb',0)as device:
			device.write(f'\r\n{text}\r\n'.encode())
class IdleWatch:
	def __init__(self):
		self.sample=None
		self.loads=[]
		self.idle=0
		self.quiet=0
		self.warned=0
	def observe(self,status):
		before,self.sample=(self.sample,Sample())
		if not before:
			return('start',True)
		load=machine_load(before,self.sample)
		self.loads=[*self.loads[-4:],load]
		work='hold' if held_until()else work_of_people(before,self.sample)
		try:
			work=work or('gpu' if is_gpu_busy()else '')
		except Exception as error:
			status['error']=f'cannot measure the GPU: {error}'
		if work or(load and self.loads.count('')<=2):
			self.quiet=0
			return(work or load,True)
		self.quiet+=1
		if self.quiet<=LONGEST_DOUBT and self.sample.written-before.written:
			return('files',True)
		if self.warned>LONGEST_POSTPONEMENT:
			return('',False)
		return('error' if status else 'maintenance' if is_being_maintained(self.sample)else load,False)
	def check(self):
		status={}
		limit=0
		try:
			limit=idle_limit(Declaration(State().text))
			busy,is_work=self.observe(status)if limit else('',False)
		except Exception as error:
			busy,is_work,status['error']=('error',True,str(error))
		self.idle=0 if is_work or not limit else self.idle+1
		self.warned=self.warned+1 if self.idle and self.idle>=limit-WARNING_MINUTES else 0
		write(IDLE+'status',json.dumps(dict(status,minutes=limit,idle=self.idle,busy=busy)))
		advice=HOLD_ADVICE+(SCRATCH_WARNING if glob.glob('/dev/disk/by-id/*Instance_Storage*')else '')
		write(IDLE+'notice',f'This instance stops after {limit} idle minutes. {advice}\n' if limit else '')
		if self.warned==1:
			write_to(terminals(),f'\x07This instance is idle and stops in {WARNING_MINUTES} minutes. Type something, or {advice}')
		if self.warned>WARNING_MINUTES and(not busy):
			write_to(['/dev/console'],'csis-idle-stop: '+json.dumps({'time':utc(time.time()),'minutes':self.idle}))
			run('systemctl','poweroff')
def watch_idle():
	os.makedirs(IDLE+'holds',exist_ok=True)
	os.chmod(IDLE+'holds',1023)
	watch,kills=(IdleWatch(),0)
	while True:
		kills=remember_kills(kills)
		watch.check()
		if is_full('/'):
			revoke_grants([])
		time.sleep(float(os.environ.get('CSIS_IDLE_MINUTE',60)))
REPEATS='[Service]\nRestartForceExitStatus=75 SIGALRM\nRestartSec=30\nKillMode=process'
def install_unit(name,settings,program=PROGRAM):
	write(f'/etc/systemd/system/csis-{name}.service',f'[Unit]\nWants=network-online.target\nAfter=network-online.target\n{settings}\nExecStart={program} {name}\nStandardOutput=journal+console\n[Install]\nWantedBy=multi-user.target\n')
def enable(*units):
	is_current='yes' not in run('systemctl','show','-p','NeedDaemonReload',*units)
	run('systemctl','enable',*(['--no-reload']if is_current else[]),*units)
def install_units():
	install_unit('logins','Before=systemd-user-sessions.service ssh.service sshd.service\n[Service]\nType=oneshot\nTimeoutStartSec=180')
	install_unit('reconcile','After=csis-logins.service\n'+REPEATS)
	enable('csis-logins','csis-reconcile')
GPU_PACKAGES=('kernel','kmod-nvidia','linux-','nvidia','libnvidia','cuda')
LAST_ATTEMPT='/run/csis/updated'
GPU_HOLD='/etc/apt/apt.conf.d/51csis-gpu'
UPDATER='unattended-upgrade'
def install_security_updates():
	failure=refresh_lists()
	try:
		run_updater()
	finally:
		if failure:
			raise Problem(failure)
def run_updater():
	held=GPU_PACKAGES if shutil.which('nvidia-smi')else()
	if shutil.which('apt-get'):
		if held:
			write(GPU_HOLD,''.join((f'Unattended-Upgrade::Package-Blacklist:: "{name}";\n' for name in held)))
		run(UPDATER)
		return
	run('yum','-qy',*[f'--exclude={name}*' for name in held],'upgrade','--security')
def follow_latest_release(state):
	if Declaration(state.text).entries('updates')and 'platform:al20' in read('/etc/os-release'):
		write('/etc/dnf/vars/releasever','latest\n')
def needs_reboot():
	started=time.time()-float(read('/proc/uptime').split()[0])
	return os.path.exists('/run/reboot-required')or any((os.stat(path).st_ctime>started for path in glob.glob('/boot/vmlinuz-*')))
def last_update():
	return dict(json.loads(read(STATE+'updates.json')or '{}'))
def awaits_updater():
	source=dict(Declaration(State().text).entries('package',2)).get(UPDATER,'')
	return bool(own_source(source))and(not shutil.which(UPDATER))
def are_updates_due():
	pause=3000 if 'error' in last_update()else 86000
	return bool(Declaration(State().text).entries('updates'))and time.monotonic()>float(read(LAST_ATTEMPT)or '-inf')+pause
def update_if_due():
	if not are_updates_due()or awaits_updater():
		return
	write(LAST_ATTEMPT,str(time.monotonic()))
	try:
		follow_latest_release(State())
		install_security_updates()
		result={'time':utc(time.time())}
	except(Problem,OSError)as error:
		result=dict(last_update(),error=str(error))
	with suppress(OSError):
		write(STATE+'updates.json',json.dumps(result))
HOLD='/usr/local/bin/csis-hold'
UNITS={'csis-idle.service':f'[Service]\nExecStart={PROGRAM} watch\nRestart=always\nRestartSec=60\n[Install]\nWantedBy=multi-user.target\n','csis-updates.service':f'[Service]\nExecStart={PROGRAM} updates\nKillMode=process\n','csis-updates.timer':'[Timer]\nOnActiveSec=1h\nOnUnitActiveSec=1h\n[Install]\nWantedBy=timers.target\n'}
UNIT_OF_ENTRY={'idle':'csis-idle.service','updates':'csis-updates.timer'}
def is_unit_running(unit):
	return os.path.exists(HOLD)and is_active(unit)
def install_upkeep(is_new):
	write(HOLD,f'#!/bin/sh\nexec {PROGRAM} hold "$@"\n',493)
	write('/etc/profile.d/csis-idle.sh',f'case $- in *i*) cat {IDLE}notice 2>/dev/null || : ;; esac\n')
	for name,text in UNITS.items():
		write('/etc/systemd/system/'+name,text)
	protect_services()
	if is_new or not all(map(is_unit_running,UNIT_OF_ENTRY.values())):
		enable(*UNIT_OF_ENTRY.values())
		run('systemctl','restart',*UNIT_OF_ENTRY.values())
def describe_upkeep(state,declaration):
	entries=[]
	for name,source in declaration.entries('package',2):
		with state.step('package',name):
			if source=='-' and is_installed(name,source):
				entries.append(f'package {name} -')
	with state.step('docker'):
		if state.docker or(declaration.entries('docker')and is_active('docker')):
			entries.append('docker 1')
	report={'entries':entries}
	with suppress(OSError,ValueError):
		kill=last_kill()
		if kill:
			report['memory']=kill
	with state.step('ssh'):
		if declaration.entries('ssh'):
			report['host_key']=confirm_ssh(state,declaration)
			entries.append('ssh keys')
	for kind,unit in UNIT_OF_ENTRY.items():
		with state.step(kind):
			if declaration.entries(kind)and is_unit_running(unit):
				entries.append(f'{kind} {declaration.entries(kind)[0][0]}')
				if kind=='idle':
					report[kind]=dict(json.loads(read(IDLE+'status')or '{}'),hold=utc(held_until())if held_until()else '')
					if report[kind].get('error'):
						raise Problem('a check fails: '+report[kind]['error'])
				else:
					report[kind]=dict(last_update(),reboot=needs_reboot())
	return report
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
	install_upkeep(is_new=True)
	os.sync()
	remove(LAUNCH_INPUT)
LOWEST_UID=1024
def inherit_account(state,account,had_sudo):
	state.users[account.pw_name]=account.pw_uid
	state.from_image.append(account.pw_name)
	if had_sudo:
		write(sudo_file(account),account.pw_name+' ALL=(ALL) NOPASSWD:ALL\n',288)
	with state.step('user',account.pw_name):
		if os.path.isdir(account.pw_dir)and(not as_user(account,lambda:os.chmod(account.pw_dir,448))):
			raise Problem(f'cannot make {account.pw_dir} private; give it to its user, with mode 700')
def inherit_accounts(state,group,declared):
	if state.has_inherited:
		return
	members=run('getent','group',group,ok=(0,2)).strip().split(':')[-1].split(',')
	rules='/etc/sudoers.d/60-csis-'+group
	for account in pwd.getpwall():
		name,keys=(account.pw_name,account.pw_dir+'/.ssh/authorized_keys')
		is_declared=declared.get(name)in('',str(account.pw_uid))
		was_dropped=name not in declared and name in members and(account.pw_uid>=LOWEST_UID)
		if is_declared or was_dropped:
			inherit_account(state,account,name in read(rules).split())
		elif name not in declared and account.pw_uid>=1000 and os.path.isfile(keys)and os.path.getsize(keys):
			state.notices[keys]=f'lets {name} log in, who is not in the group; delete it to end that'
	state.save()
	remove(rules)
	state.has_inherited=True
SESSION_STARTERS=('sshd','sshd-session','ssm-session-wor','login')
def logged_in_users():
	processes={}
	for path in glob.glob('/proc/[0-9]*/status'):
		with suppress(OSError,KeyError):
			facts={key:value.strip()for key,_,value in(line.partition(':')for line in read(path).splitlines())}
			processes[facts['Pid']]=(facts['Name'],facts['PPid'],int(facts['Uid'].split()[0]))
	starters={pid for pid,(name,_,_)in processes.items()if name in SESSION_STARTERS}
	names=[]
	for uid in{uid for _,parent,uid in processes.values()if parent in starters and is_person(uid)}:
		try:
			names.append(pwd.getpwuid(uid).pw_name)
		except KeyError:
			names.append(str(uid))
	return sorted(names)
END_OF_MOUNTS='rm -f /var/lib/csis/launch-failed\n'
def adopt_accounts(state,launched):
	for user in launched.users.values():
		account=find_account(user.name)
		if account and user.uid in(None,account.pw_uid):
			path=STATE+'accounts/'+user.name
			keys=set(read(path).split())|{key.split()[1]for key in user.keys}
			write(path,''.join((key+'\n' for key in sorted(keys))))
	for path in glob.glob(STATE+'accounts/*'):
		account=find_account(os.path.basename(path))
		if account and 0<account.pw_uid<1000:
			remove(sudo_file(account))
		elif account:
			state.users.setdefault(account.pw_name,account.pw_uid)
def adopt_first_boot(state):
	script=read(STATE+'launch')
	if END_OF_MOUNTS in script and os.path.exists(STATE+'launch-failed'):
		try_run('systemctl','stop','csis-launch')
		write(STATE+'userdata',script.split(END_OF_MOUNTS,1)[1],384)
		write(STATE+'userdata.result','waiting')
		state.first_boot=True
		state.gid=''.join(re.findall('(?m)^GID="(\\d+)"',script)[:1])
def take_over(state,launched):
	if not state.launch:
		adopt_accounts(state,launched)
		adopt_first_boot(state)
	if 'the image had' in state.notices.get('/home.before-mount',''):
		del state.notices['/home.before-mount']
	state.save()
def remove_old_scripts():
	for unit in('csis-launch','csis-accounts'):
		remove(f'/etc/systemd/system/multi-user.target.wants/{unit}.service',f'/etc/systemd/system/{unit}.service')
	remove(STATE+'launch','/usr/local/sbin/csis-accounts')
def move_agent_account(declaration):
	account=find_account('ssm-user')
	if not account or all((user.uid!=account.pw_uid for user in declaration.users.values())):
		return False
	end_sessions(account)
	run('usermod','-u',min(set(range(1000,1024))-{one.pw_uid for one in pwd.getpwall()}),'ssm-user')
	return True
def cancel_old_mount(path):
	script=read(STATE+'launch')
	section=f'(?ms)^# mount storage \\S+ \\(\\w+\\) at {re.escape(path)}\\n.*?(?=^# mount storage |^add_group\\(|^install_accounts\\(|^{END_OF_MOUNTS})'
	if re.search(section,script)and os.path.exists(STATE+'launch-failed'):
		write(STATE+'launch',re.sub(section,'',script,count=1),448)
		try_run('systemctl','try-restart','csis-launch')
def mount_entries(process):
	lines=read(process+'/mountinfo').split('\n')
	return[(words[2],unescape(words[4]))for words in(line.split(' ')for line in lines if line)]
def is_held(disk):
	for _ in range(5):
		try:
			os.close(os.open(disk,os.O_RDONLY|os.O_EXCL))
			return False
		except OSError as error:
			if error.errno!=errno.EBUSY:
				raise
		time.sleep(0.2)
	return True
def holders(disk):
	nodes=[BLOCK+os.path.basename(device)for device in[disk,*partitions(disk)]]
	numbers=[read(node+'/dev').strip()for node in nodes]
	found={name:name for node in nodes for name in os.listdir(node+'/holders')}
	for process in['/proc/self',*glob.glob('/proc/[0-9]*')]:
		with suppress(OSError):
			name=read(process+'/comm').strip()
			owner='' if process=='/proc/self' else f' of process {process[6:]} ({name})'
			for number,path in mount_entries(process):
				if number in numbers:
					found.setdefault(path,f'the mount at {path}{owner}')
	return ', '.join(list(found.values())[:5])or 'a process that has files open on it'
def unmount_path(mount,source):
	for _,path in mount_entries('/proc/self'):
		if path!=mount.path and is_within(path,mount.path):
			raise Problem(f'{path} is mounted inside it; unmount that first')
	for signal in('-TERM','-KILL'):
		try_run('umount',mount.path)
		if not mounted_at(mount.path):
			return
		try_run('fuser','-k',signal,*(['-m',source]if source.startswith('/dev/')and mount.kind!='efs' else['-M','-m',mount.path]))
		time.sleep(2)
	run('umount',*(['-l']if mount.kind=='efs' else[]),mount.path)
def unmount(state,mount):
	found=mounted_at(mount.path)
	disk=find_disk(mount)if mount.kind=='ebs' else ''
	if found and disk and(not is_mounted(mount)):
		found=[]
	elif found:
		disk=disk or(found[1]if mount.kind!='efs' and found[1].startswith('/dev/')and os.path.exists(found[1])else '')
		unmount_path(mount,found[1])
	if disk and is_held(disk):
		problem=Problem(f'{disk} is still in use by {holders(disk)}; stop that and apply again')
		if found:
			try_run('mount',mount.path)
		raise problem
	if found and mounted_at(mount.path):
		raise Problem('another file system is mounted beneath it; unmount that first')
	state.released[mount.path]=state.time
	state.save()
	cancel_old_mount(mount.name)
	if not mounted_at(mount.path):
		set_fstab_line(mount.path)
		with suppress(OSError):
			os.rmdir(mount.path)
STAGING='/run/csis-homes/'
NO_LOGINS='The homes are being moved to their own volume. Try again in a few minutes.\n'
def home_to_move(state):
	for mount in Declaration(state.text).mounts:
		volume=state.volumes.get(mount.source,{})
		is_unused=mount.flag=='new' and volume.get('stage')=='formatted' and('ready' not in volume)
		if mount.path=='/home' and is_unused and(not mounted_at('/home'))and os.listdir('/home'):
			return mount
	return None
def users_of_homes():
	names={one.pw_name for one in pwd.getpwall()if is_person(one.pw_uid)and has_processes(one.pw_uid)}
	for process in glob.glob('/proc/[0-9]*'):
		with suppress(OSError):
			paths=[line.split(' ')[3]for line in read(process+'/mountinfo').splitlines()]
			paths+=map(os.readlink,[process+'/cwd',*glob.glob(process+'/fd/*')])
			if not is_person(os.stat(process).st_uid)and any((path.startswith('/home/')for path in paths)):
				names.add(read(process+'/comm').strip())
	return names
def check_homes_unused():
	names=users_of_homes()
	if names:
		listed=', '.join(sorted(names))
		raise Problem(f'the homes can move to their volume only while unused; end the programs of {listed}, or reboot')
def copy_homes(mount):
	copy=STAGING+'copy'
	marker=copy+'/.csis-copying'
	check_homes_unused()
	if os.path.lexists('/home'+ASIDE):
		raise Problem(f'the homes cannot be kept as /home{ASIDE}, because that exists; rename it')
	for _,path in sorted(mount_entries('/proc/self'),key=lambda entry:entry[1],reverse=True):
		if is_within(path,'/home'):
			run('umount',path)
	os.makedirs(copy,exist_ok=True)
	try_run('umount',copy)
	run('mount',find_disk(mount),copy)
	try:
		if os.listdir(copy)and(not os.path.exists(marker)):
			raise Problem('the volume has files, so the homes were not copied to it')
		write(marker,'')
		run('rm','-rf',*[f'{copy}/{name}' for name in os.listdir(copy)if f'{copy}/{name}'!=marker])
		write(STAGING+'started',str(time.time()))
		run('cp','-aT','/home',copy)
		os.sync()
		check_homes_unused()
		if run('find','/home','-cnewer',STAGING+'started','-print','-quit'):
			raise Problem('a home changed while it was copied')
		with lock('state'):
			state=State()
			state.notices['/home'+ASIDE]='holds the homes as they were before they moved; delete it when you have checked them'
			state.save()
			run('mv','-T','/home','/home'+ASIDE)
			remove(marker)
	finally:
		run('umount',copy)
def allow_logins():
	if read('/run/nologin')==NO_LOGINS:
		remove('/run/nologin')
def copy_in_background(mount):
	if os.fork():
		return
	try:
		os.setsid()
		for descriptor in range(3):
			os.dup2(os.open(os.devnull,os.O_RDWR),descriptor)
		write('/run/nologin',NO_LOGINS)
		copy_homes(mount)
		reconcile()
	except Exception as error:
		write(STAGING+'error',str(error))
	finally:
		allow_logins()
		os._exit(0)
def is_copying():
	try:
		with lock('homes',fcntl.LOCK_NB):
			return False
	except BlockingIOError:
		return True
def move_homes():
	with suppress(BlockingIOError),lock('homes',fcntl.LOCK_NB):
		allow_logins()
		mount=home_to_move(State())
		if not mount:
			return False
		remove(STAGING+'error')
		copy_in_background(mount)
	end=time.monotonic()+200
	while is_copying():
		if time.monotonic()>end:
			raise Waiting('the homes are still being copied to their volume')
		time.sleep(0.5)
	if read(STAGING+'error'):
		raise Problem(read(STAGING+'error'))
	return True
DESCRIBED=20
def check_user(state,user):
	account=managed_account(state,user.name)
	if not account or expiry(user.name)!=['']:
		raise Problem('the account is missing or disabled')
	if read(KEYS+user.name).split('\n')[:-1]!=user.keys or os.path.exists(sudo_file(account))!=user.sudo:
		raise Problem('its keys or sudo differ from the declaration')
	if user.uid and(account.pw_gid,account.pw_shell)!=(grp.getgrnam(user.group).gr_gid,usable_shell(user)):
		raise Problem('its group or shell differs from the declaration')
def check_accounts(state,declaration):
	if not declaration.entries('accounts'):
		return ''
	for name in{*state.users,*declaration.users}:
		with state.step('user',name):
			account=managed_account(state,name)
			if name in declaration.users:
				check_user(state,declaration.users[name])
			elif account and(os.path.exists(KEYS+name)or(account.pw_uid>=1000 and expiry(name)!=['1'])):
				raise Problem('the account was removed but can still log in')
	with state.step('sshd'):
		if declaration.users and KEYS not in key_files():
			raise Problem('it does not read '+KEYS)
	words=[]
	for user in declaration.users.values():
		words+=[user.name,str(user.uid or ''),user.group,user.shell,str(int(user.sudo))]
		words+=sorted({key.split()[1]for key in user.keys})
	return digest(' '.join(words))
def disk_use(state,key,path):
	facts=os.statvfs(path)
	used=facts.f_blocks-facts.f_bfree
	size=state.volumes.get(key,{}).get('size',0)
	return{'size':size,'used':used*facts.f_frsize,'total':(used+facts.f_bavail)*facts.f_frsize}
def userdata_result():
	if read(STATE+'userdata.result')=='waiting':
		return 'waiting'
	try:
		with lock('userdata',fcntl.LOCK_NB):
			result=read(STATE+'userdata.result')
	except BlockingIOError:
		return 'running'
	return 'interrupted' if result=='started' else result or('0' if os.path.exists(STATE+'launch-applied')else '')
def make_report(state,mounts):
	declaration=Declaration(state.text)
	detached={mount.name for mount in declaration.mounts}-{mount.name for mount in mounts}
	state.problems=[one for one in state.problems if one['name']not in detached and one['kind']!='shell']
	count=len(state.problems)
	accounts=check_accounts(state,declaration)
	by_hand=[one for one in state.problems[count:]if one['kind']=='user' and state.has_fixed_accounts()]
	state.problems=[one for one in state.problems if one not in by_hand]
	notices=['user {name}: {message}'.format(**one)for one in by_hand]
	notices+=[f'{path} {text}' for path,text in state.notices.items()if os.path.exists(path)]
	notices+=[f'user {user.name}: {user.shell} does not exist, so the account has bash; add the shell to `packages`' for user in declaration.users.values()if usable_shell(user)!=user.shell]
	if is_full('/',128):
		notices.insert(0,'the root volume is full or almost full; delete files, or raise `root_volume_size`')
	found={'/':disk_use(state,'/','/')}
	for mount in mounts:
		with state.step('mount',mount.name):
			if not(mounted_at(mount.path)if '-' in(mount.source,mount.via)else is_mounted(mount)):
				raise Problem('another file system is mounted there' if mounted_at(mount.path)else 'it is not mounted')
			found[mount.name]=disk_use(state,mount.source,mount.path)if mount.kind=='ebs' else{}
	upkeep=describe_upkeep(state,declaration)
	causes={}
	for problem in state.problems:
		causes.setdefault((problem['kind'],problem['name']),problem)
	problems=list(causes.values())
	return{'time':time.strftime('%FT%TZ',time.gmtime()),'installed':bool(state.text),'accounts':accounts,'failed_users':[name for kind,name in causes if kind=='user'],'sshd':('sshd','')not in causes,'mounts':found,'problems':[one for index,one in enumerate(problems)if index<DESCRIBED or one['kind']!='user'],'notices':notices[:DESCRIBED],'userdata':userdata_result(),'upkeep':upkeep}
WANTED='/run/csis/wanted'
def start_work():
	try_run('systemctl','start','--no-block','csis-reconcile')
def ask_for_work():
	write(WANTED,'')
	start_work()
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
		follow_latest_release(state)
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
		if not state.first_boot:
			update_if_due()
	end=wait_limit(900 if{problem['kind']for problem in state.problems}<={'package'}else 10)
	while state.problems and time.monotonic()<end and(not os.path.exists(WANTED)):
		time.sleep(1)
	if os.path.exists(WANTED):
		os.execl(PROGRAM,PROGRAM,'reconcile')
	return RETRY if state.problems else 0
REQUEST=globals().get('REQUEST',{})
def install_reconciler(state):
	is_new=install_program(REQUEST['program'])
	if is_new or not os.path.lexists('/etc/systemd/system/multi-user.target.wants/csis-reconcile.service'):
		install_units()
	begin_first_boot(state)
	state.fetches=REQUEST['fetches']
	take_over(state,Declaration(REQUEST['launched']))
	remove_old_scripts()
	install_upkeep(is_new)
def update_instance():
	with locked_state()as first:
		first.problems=[]
		with first.step('mount','/'):
			if REQUEST['grows_root']:
				grow(first,'/','/',mounted_at('/')[0])
		with first.step('accounts'):
			if 'inherits' in REQUEST:
				inherit_accounts(first,*REQUEST['inherits'])
		with first.step('installation'):
			install_reconciler(first)
		for mount in Declaration(REQUEST['mounts']).mounts:
			first.released.pop(mount.path,None)
		if first.attempt!=REQUEST['attempt']:
			first.attempt,first.failures=(REQUEST['attempt'],{})
	sent=(REQUEST['declaration'],min(REQUEST['time'],time.time()))if REQUEST['declaration']else None
	state=reconcile(sent)
	with first.step('user','ssm-user'):
		if move_agent_account(Declaration(state.text)):
			state=reconcile()
	with first.step('mount','/home'):
		if move_homes():
			state=State()
	is_installing=any((one['kind']=='package' and one['waiting']for one in state.problems))
	if is_installing or is_userdata_due(state)or(are_updates_due()and(not state.first_boot)):
		ask_for_work()
	elif state.problems:
		start_work()
	state.problems[:0]=first.problems
	return state
def secure_instance():
	with locked_state()as state:
		state.problems=[]
		install_reconciler(state)
		if not refresh(state):
			causes=''.join((': '+one['message']for one in state.problems))
			raise Problem('it cannot fetch its accounts, so nobody could log in after a boot'+causes)
		if not Declaration(state.text).entries('ssh'):
			state.offer(state.text+'\nssh keys',state.time+0.001)
		converge(state,with_mounts=False)
	for problem in state.problems:
		if problem['kind']in('ssh','sshd'):
			raise Problem(problem['message'])
	return state
def has_launch_begun():
	waiting=read(LAUNCH_INPUT)
	if waiting and digest(json.loads(waiting)[0])!=State().launch:
		return bool(REQUEST['action']=='update')
	return bool(State().launch)or not REQUEST.get('awaits_launch')
def answer():
	if time.time()>REQUEST['deadline']:
		raise Problem('the command arrived after its deadline and did nothing; check the clock of your computer')
	action,mounts=(REQUEST['action'],Declaration(REQUEST['mounts']).mounts)
	if action=='unmount':
		with locked_state()as state:
			return unmount(state,mounts[0])
	report={'starting':True}
	if has_launch_begun():
		changes={'update':update_instance,'secure':secure_instance}
		found=revoke_grants(REQUEST['grants'])if action=='revoke' else changes[action]()if action in changes else None
		with lock('state'):
			report=make_report(found or State(),mounts)
		if action=='report':
			report['logins']=logged_in_users()
	sys.stdout.buffer.write(os.fsencode('csis-report: '+json.dumps(report,ensure_ascii=False,separators=(',',':'))+'\n'))
def serve_request():
	try:
		answer()
	except(Problem,OSError)as error:
		sys.exit(str(error))
	return 0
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
		while not refresh(state)and state.problems and(time.monotonic()<end):
			state.problems=[]
			time.sleep(2)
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
	commands['first-boot']=first_boot
	commands['watch']=watch_idle
	commands['hold']=lambda:hold_command(list(arguments))
	commands['updates']=lambda:ask_for_work()if are_updates_due()else None
	return commands[command]()if command in commands else settle(0)
if __name__=='__main__':
	prepare_process()
	sys.exit(serve_request()if REQUEST else main(*sys.argv[1:]))
