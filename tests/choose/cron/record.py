"""Prints answers.tsv: when generated cron expressions fire, according to other implementations.

These are croniter 8.0.1, Quartz 2.3.2, Celery 5.7 and robfig/cron 3.0.1, which Kubernetes uses.
Needs croniter and celery from PyPI, Go, a JDK, and Debian's libquartz2-java.
A line has an expression, its first tick, the number of its first 400 ticks that fall into 2027 and 2028, and their sum.
Ticks are seconds since 2027 began in the zone's standard time.
"""
import random
import subprocess
import tempfile
from datetime import datetime, timedelta, timezone
from pathlib import Path
from zoneinfo import ZoneInfo

from celery.schedules import crontab
from croniter import croniter

QUARTZ = """
var cron = new org.quartz.CronExpression("%s");
cron.setTimeZone(TimeZone.getTimeZone("%s"));
var at = new Date(%d000L - 1000);
for (int i = 0; i < 400 && (at = cron.getTimeAfter(at)) != null; ++i) System.out.print(at.getTime() / 1000 + " ");
System.out.println();
"""
ROBFIG = """package main
import ("fmt"; "os"; "time"; "github.com/robfig/cron/v3")
func main() {
    for _, text := range os.Args[1:] {
        schedule, err := cron.ParseStandard("CRON_TZ=UTC " + text)
        if err != nil { panic(err) }
        at := time.Date(2026, 12, 31, 23, 59, 59, 0, time.UTC)
        for i := 0; i < 400; i++ { at = schedule.Next(at); fmt.Print(at.Unix(), " ") }
        fmt.Println()
    }
}
"""
draw = random.Random(1)


def field(least, most, *others):
    low, high = sorted(draw.sample(range(least, most + 1), 2))
    step = draw.randint(2, most)
    return draw.choice(["*", f"{low}", f"{high}", f"{low},{high}", f"{low}-{high}", f"*/{step}", f"{low}/{step}",
                        f"{low}-{high}/{step}", *others])


def start_in(zone):
    start = datetime(2027, 1, 1, tzinfo=ZoneInfo(zone))
    return int(start.timestamp())


def show(text, zone, times):
    ticks = [time - start_in(zone) for time in times if time - start_in(zone) < 731 * 86400]
    if ticks:
        print(f"{text} {zone}", ticks[0], len(ticks), sum(ticks), sep="\t")


def month():
    return draw.choice(["*", field(1, 12, "MAR-OCT", "JAN,JUL")])


ZONES = ["UTC", "UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata"]
for _ in range(150):
    zone = draw.choice(ZONES)
    # Where croniter and cron differ, Lockstep follows cron: in the hours around a change of the clocks.
    hour = field(0, 23) if zone == "UTC" else draw.choice(["4", "9-17", "6,22", "5-23/7"])
    day, weekday = draw.choice(["*", field(1, 28)]), draw.choice(["*", field(0, 6, "MON-FRI", "7")])
    text = " ".join([field(0, 59, "*/90"), hour, day, month(), weekday])
    before = datetime.fromtimestamp(start_in(zone), timezone.utc) - timedelta(seconds=1)
    cron = croniter(text, before.astimezone(ZoneInfo(zone)), implement_cron_bug=True)
    show(text, zone, [int(cron.get_next(float)) for _ in range(400)])

cases = []
for _ in range(150):
    day, weekday = draw.choice([(field(1, 31, "L", "LW", "15W", "1W", "L-3"), "?"),
                                ("?", field(1, 7, "6L", "2#3", "MON-FRI", "FRI-MON", "L"))])
    second = draw.choice(["0", "0", field(0, 59)])
    cases.append((" ".join([second, field(0, 59), field(0, 23, "2", "22-3"), day, month(), weekday]),
                  draw.choice(ZONES)))
jars = ":".join(str(Path("/usr/share/java", name)) for name in ("quartz2.jar", "slf4j-api.jar"))
script = "".join("{" + QUARTZ % (text, zone, start_in(zone)) + "}\n" for text, zone in cases)
lines = subprocess.check_output(["jshell", "--class-path", jars, "-"], input=script, text=True).splitlines()
for (text, zone), line in zip(cases, lines, strict=True):
    show("quartz " + text, zone, map(int, line.split()))

texts = [" ".join(["0", field(0, 23), field(1, 28, "*/2", "*/1"), month(), field(0, 6, "*/2")]) for _ in range(50)]
with tempfile.TemporaryDirectory() as folder:
    Path(folder, "main.go").write_text(ROBFIG)
    Path(folder, "go.mod").write_text("module ticks\nrequire github.com/robfig/cron/v3 v3.0.1\n")
    lines = subprocess.check_output(["go", "run", "-mod=mod", ".", *texts], cwd=folder, text=True).splitlines()
for text, line in zip(texts, lines, strict=True):
    show("kubernetes " + text, "UTC", map(int, line.split()))


def celery_ticks(expression: str) -> list[int]:
    at = datetime.fromtimestamp(start_in("UTC") - 1, timezone.utc)
    names = ["minute", "hour", "day_of_month", "month_of_year", "day_of_week"]
    schedule = crontab(**dict(zip(names, expression.split(), strict=True)), nowfun=lambda: at)
    ticks: list[int] = []
    while len(ticks) < 400 and at.year < 2029:
        at += schedule.remaining_estimate(at)
        ticks.append(int(at.timestamp()))
    return ticks


for text in texts:
    if not any("/" in part and part.split("/")[0].isdigit() for part in text.split()):  # Celery has no "5/10"
        show("celery " + text, "UTC", celery_ticks(text))
