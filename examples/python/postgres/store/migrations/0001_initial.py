from django.db import migrations, models


class Migration(migrations.Migration):
    operations = [
        migrations.CreateModel("Product", [("id", models.AutoField(primary_key=True)),
                                           ("stock", models.IntegerField())]),
        migrations.CreateModel("Sale", [("id", models.AutoField(primary_key=True)),
                                        ("product", models.ForeignKey("store.Product", models.CASCADE))]),
    ]
