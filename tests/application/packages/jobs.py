"""Small jobs with published packages."""
import asyncio
import io
import json
import os
from datetime import date


def with_requests():
    import requests

    class Echo(requests.adapters.BaseAdapter):
        def send(self, request, **options):
            response = requests.Response()
            response.status_code, response.request, response.url = 201, request, request.url
            response.raw = io.BytesIO(json.dumps([request.url, request.body, request.headers["Cookie"]]).encode())
            return response

    session = requests.Session()
    session.mount("https://", Echo())
    response = session.post("https://example.test/a b", params={"n": [1, 2]}, data={"to": "ada"}, cookies={"k": "v"})
    return response.status_code, response.json()


def with_httpx():
    import httpx

    transport = httpx.MockTransport(lambda request: httpx.Response(404, json=[str(request.url), request.read().hex()]))

    async def both():
        async with httpx.AsyncClient(transport=transport, base_url="https://example.test") as client:
            return await asyncio.gather(client.get("/a", params={"q": "é"}), client.put("/b", json={"n": 1}))

    responses = [httpx.Client(transport=transport).get("https://example.test"), *asyncio.run(both())]
    return [(response.is_error, response.json()) for response in responses]


def with_pydantic():
    import pydantic

    class Order(pydantic.BaseModel, frozen=True):
        day: date
        amount: int = pydantic.Field(gt=0)

    try:
        Order(day="soon", amount=0)
    except pydantic.ValidationError as error:
        problems = [problem["type"] for problem in error.errors()]
    order = Order.model_validate_json('{"day": "2024-02-29", "amount": "3"}')
    return problems, repr(order), len({order, order.model_copy()}), Order.model_json_schema()


def with_sqlalchemy():
    from sqlalchemy import ForeignKey, create_engine, func, select
    from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column, relationship

    class Base(DeclarativeBase):
        pass

    class Wallet(Base):
        __tablename__ = "wallet"
        id: Mapped[int] = mapped_column(primary_key=True)
        entries: Mapped[list["Entry"]] = relationship()  # noqa: F821

    class Entry(Base):
        __tablename__ = "entry"
        amount: Mapped[int] = mapped_column(primary_key=True)
        wallet_id: Mapped[int] = mapped_column(ForeignKey("wallet.id"))

    Base.metadata.create_all(engine := create_engine("sqlite://"))
    with Session(engine) as session:
        session.add(Wallet(entries=[Entry(amount=3), Entry(amount=4)]))
        session.commit()
        total = select(func.sum(Entry.amount)).join(Wallet)
        return str(total), session.scalar(total)


def with_django():
    import django
    from django.conf import settings

    settings.configure(ROOT_URLCONF=__name__, ALLOWED_HOSTS=["testserver"], SECRET_KEY="test",
                       DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
                       CACHES={"default": {"BACKEND": "django.core.cache.backends.redis.RedisCache",
                                           "LOCATION": os.environ["REDIS_URL"]}})
    django.setup()
    from django.core.cache import cache
    from django.db import connection, models
    from django.http import JsonResponse
    from django.test import Client
    from django.urls import path

    class Item(models.Model):
        stock = models.IntegerField()

        class Meta:
            app_label = "shop"

    async def view(request, stock):
        return JsonResponse({"added": [await cache.aadd("stock", stock), await cache.aadd("stock", 0)]})

    with connection.schema_editor() as editor:
        editor.create_model(Item)
    Item.objects.create(stock=2)
    Item.objects.update(stock=models.F("stock") - 1)
    globals()["urlpatterns"] = [path("<int:stock>", view)]
    return Client().get(f"/{Item.objects.get().stock}").json(), cache.get("stock")


def with_fastapi():
    from fastapi import BackgroundTasks, Depends, FastAPI
    from fastapi.testclient import TestClient

    app, done = FastAPI(), []

    @app.post("/coupons/{code}")
    def redeem(code: int, tasks: BackgroundTasks, user: str = Depends(lambda: "ada")):
        tasks.add_task(done.append, code)
        return {"user": user}

    with TestClient(app) as client:
        return [(answer.status_code, answer.json()) for answer in map(client.post, ["/coupons/7", "/coupons/x"])], done


def celery_app():
    from celery import Celery

    app = Celery("jobs", broker=os.environ["REDIS_URL"], backend=os.environ["REDIS_URL"])

    @app.task(name="add", bind=True)
    def add(task, one, other):
        if task.request.retries == 0:
            raise task.retry(countdown=1)
        return [one + other, task.request.retries]

    return app


def celery_worker():
    celery_app().worker_main(["--quiet", "worker", "--pool=solo"])


def with_celery():
    return celery_app().send_task("add", [2, 3]).get(timeout=120)


JOBS = [with_requests, with_httpx, with_pydantic, with_sqlalchemy, with_django, with_fastapi, with_celery]
