"""A lost update, with SQLAlchemy: a transaction alone does not lock what it reads."""
from sqlalchemy import Engine
from sqlalchemy.orm import DeclarativeBase, Mapped, Session, mapped_column


class Base(DeclarativeBase):
    pass


class Account(Base):
    __tablename__ = "accounts"
    id: Mapped[int] = mapped_column(primary_key=True)
    balance: Mapped[int]


class Receipt(Base):
    __tablename__ = "receipts"
    id: Mapped[int] = mapped_column(primary_key=True)


def broken(engine: Engine, amount: int) -> None:
    with Session(engine) as session, session.begin():
        session.get_one(Account, 1).balance += amount
        session.add(Receipt())


def fixed(engine: Engine, amount: int) -> None:
    with Session(engine) as session, session.begin():
        session.get_one(Account, 1, with_for_update=True).balance += amount
        session.add(Receipt())
